// The dialog that deletes all items of a table.

import { h } from 'preact';
import { deleteAll } from '../api/bulk.js';
import { Confirmation } from '../ui/dialog.js';
import { counted } from '../ui/format.js';
import { useApi } from '../ui/hooks.js';
import { startJob } from '../ui/job.js';

/** @param {{table: Table, changed: () => void, close: () => void}} properties */
export function EmptyTable({ table, changed, close }) {
  const api = useApi();
  const name = table.TableName;
  /** @param {import('../ui/job.js').Job} job */
  function run(job) {
    let count = 0;
    /** @param {number} more */
    const deleted = (more) => job.progress(`Deleted ${counted((count += more), 'item')}.`);
    deleted(0);
    return deleteAll(api, job, table, deleted);
  }
  const where = table.Replicas?.length ? 'in all its regions' : `in ${api.region}`;
  const account = api.account ? ` of account ${api.account}` : '';
  return h(Confirmation, {
    title: `Empty table ${name}?`,
    text: `All items of the table ${where}${account} are deleted; its settings stay. Each deletion consumes capacity and appears in the stream. This cannot be undone.`,
    name,
    verb: 'Delete all items',
    submit: () => startJob(`Emptying ${name}`, run, changed),
    close,
  });
}
