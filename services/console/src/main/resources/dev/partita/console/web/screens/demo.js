// The dialog that loads the table of `partita demo`.

import { h } from 'preact';
import { inParallel } from '../api/bulk.js';
import { isError } from '../api/client.js';
import { readDemo } from '../api/convert.js';
import { awaitActive, configure, findTable } from '../api/provision.js';
import { indexesOf, keyNames } from '../data/schema.js';
import { textField } from '../ui/controls.js';
import { FormDialog } from '../ui/dialog.js';
import { counted, number } from '../ui/format.js';
import { useApi, useForm } from '../ui/hooks.js';
import { startJob } from '../ui/job.js';
import { note } from '../ui/layout.js';
import { go } from '../ui/route.js';
import { NAME } from './table-fields.js';

/** @param {Table} table @param {Table} demo */
const isDemo = (table, demo) =>
  indexesOf(demo).every(({ IndexName }) =>
    indexesOf(table).some((i) => i.IndexName === IndexName),
  ) && JSON.stringify(keyNames(table)) === JSON.stringify(keyNames(demo));

/**
 * Adds the missing items and changes no others.
 *
 * @param {Api} api @param {import('../ui/job.js').Job} job @param {Table} table
 * @param {import('../api/convert.js').FileRecord[]} records
 */
async function fill(api, job, table, records) {
  let [added, present] = [0, 0];
  await inParallel(records.values(), job, async ({ Item }, task) => {
    try {
      await api.forTask(task).call('PutItem', {
        TableName: table.TableName,
        Item,
        ConditionExpression: 'attribute_not_exists(#key)',
        ExpressionAttributeNames: { '#key': keyNames(table)[0] },
      });
      added++;
    } catch (error) {
      if (!isError(error, 'ConditionalCheckFailedException')) throw error;
      present++;
    }
    const others = present > 0 ? `; ${number(present)} already existed` : '';
    job.progress(`Added ${number(added)} of ${counted(records.length, 'item')}${others}.`);
  });
}

/** @param {{close: () => void}} properties */
export function LoadDemo({ close }) {
  const api = useApi();
  const { values, bind } = useForm({ name: 'shop' });
  const { name } = values;
  /** @param {Task} task */
  async function submit(task) {
    const [{ Schema, Items }] = (await readDemo(api, name)).Tables;
    const existing = await findTable(api, task, name);
    if (existing && !isDemo(existing, Schema.Request)) {
      throw new Error(`There is a table ${name} that is not the demo's. Choose another name.`);
    }
    task.signal.throwIfAborted();
    /** @param {import('../ui/job.js').Job} job */
    async function run(job) {
      if (!existing) {
        await api.call('CreateTable', Schema.Request);
        job.progress(`Created the table ${name}.`);
        await configure(api, job, Schema, job.problem);
      }
      await fill(api, job, await awaitActive(api, job, name), Items?.Records ?? []);
    }
    startJob('Loading the demo', run, (isComplete) => isComplete && go(['tables', name]));
  }
  return h(
    FormDialog,
    { title: 'Load the demo', verb: 'Load', submit, close },
    note(
      'A small shop in one table, with customers, orders, products, two indexes and a stream. Loading it again restores missing items and changes no others.',
    ),
    textField('Table name', bind('name'), NAME),
  );
}
