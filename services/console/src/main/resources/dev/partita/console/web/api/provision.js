// Creates a table from a definition, as `partita import --schema` does.

import { isError, pause } from './client.js';

const POLL_MILLIS = 200;

/** Null if there is no such table. @param {Api} api @param {Task} task @param {string} TableName */
export const findTable = (api, task, TableName) =>
  api
    .forTask(task)
    .call('DescribeTable', { TableName })
    .then(
      (response) => response.Table,
      (error) => {
        if (isError(error, 'ResourceNotFoundException')) return null;
        throw error;
      },
    );

/** Waits until the table and its indexes can be used. @param {Api} api @param {Task} task @param {string} name */
export async function awaitActive(api, task, name) {
  for (;;) {
    const table = await findTable(api, task, name);
    if (!table) throw new Error(`The table ${name} was deleted meanwhile.`);
    const indexes = table.GlobalSecondaryIndexes ?? [];
    const states = [table.TableStatus, ...indexes.map((index) => index.IndexStatus)];
    if (states.every((state) => state === 'ACTIVE')) return table;
    await pause(POLL_MILLIS, task.signal);
  }
}

/**
 * Applies the settings that CreateTable lacks, once the new table is active.
 *
 * @param {Api} api @param {Task} task
 * @param {import('./convert.js').TableDefinition} definition
 * @param {(problem: string) => void} refused
 */
export async function configure(api, task, { Request: { TableName }, Updates }, refused) {
  const { TableArn } = await awaitActive(api, task, TableName);
  for (const [operation, request] of Object.entries(Updates)) {
    task.signal.throwIfAborted();
    const arn = operation === 'PutResourcePolicy' ? { ResourceArn: TableArn } : {};
    await api
      .request(operation, { ...request, ...arn })
      .catch((error) => refused(`${TableName}: ${operation} failed: ${error.message}`));
  }
}
