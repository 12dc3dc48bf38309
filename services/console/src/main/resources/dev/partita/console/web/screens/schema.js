// A table's schema as CloudFormation and Terraform.

import { h } from 'preact';
import { isError } from '../api/client.js';
import { cloudFormation, omitted } from '../data/template.js';
import { terraform } from '../data/terraform.js';
import { action } from '../ui/controls.js';
import { useAction, useApi, useDialog } from '../ui/hooks.js';
import { card, errorBox, note } from '../ui/layout.js';
import { TextDialog } from '../ui/result-actions.js';
import { tagsOf } from './tags.js';

/**
 * Reads the settings that DescribeTable lacks.
 *
 * @param {Api} api @param {Table} table
 * @param {string[]} denied receives those that the user may not read
 * @returns {Promise<import('../data/template.js').Definition>}
 */
async function definitionOf(api, table, denied) {
  const request = { TableName: table.TableName };
  /** @template T @param {string} name @param {Promise<T>} response */
  const ifAllowed = (name, response) =>
    response.catch((error) => {
      if (!isError(error, 'AccessDeniedException')) throw error;
      denied.push(name);
      return undefined;
    });
  const [expiry, backups, tags = []] = await Promise.all([
    ifAllowed('time to live', api.call('DescribeTimeToLive', request)),
    ifAllowed('point-in-time recovery', api.call('DescribeContinuousBackups', request)),
    ifAllowed('tags', tagsOf(api, table.TableArn)),
  ]);
  const { TimeToLiveStatus = '', AttributeName } = expiry?.TimeToLiveDescription ?? {};
  const recovery = backups?.ContinuousBackupsDescription.PointInTimeRecoveryDescription;
  const isRecorded = recovery?.PointInTimeRecoveryStatus === 'ENABLED';
  return {
    table,
    expiry: TimeToLiveStatus.startsWith('ENABL') ? AttributeName : undefined,
    recoveryDays: isRecorded ? (recovery.RecoveryPeriodInDays ?? 35) : undefined,
    tags,
  };
}

/** @param {{table: Table}} properties */
export function Schema({ table }) {
  const api = useApi();
  const { element, open, close } = useDialog();
  const { busy, error, run } = useAction();
  /** @param {string} title @param {typeof terraform} generate */
  async function show(title, generate) {
    /** @type {string[]} */
    const denied = [];
    const definition = await definitionOf(api, table, denied);
    const text = [
      `# Not included: ${omitted(definition)}.\n`,
      denied.length > 0 ? `# Missing for lack of permission: ${denied.join(', ')}.\n` : '',
      generate(definition),
    ].join('');
    open(h(TextDialog, { title, text, close }));
  }
  /** @param {string} name @param {typeof terraform} generate */
  const button = (name, generate) =>
    action(name, () => run(() => show(`${table.TableName} in ${name}`, generate)), {
      'aria-busy': busy,
    });
  return card(
    'Schema',
    [button('CloudFormation', cloudFormation), button('Terraform', terraform)],
    note('The keys, indexes, capacity, stream, time to live, recovery and tags as a template.'),
    errorBox(error),
    element,
  );
}
