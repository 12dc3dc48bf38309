// Writes and deletes many items.

import { keyNames } from '../data/schema.js';
import { attribute } from '../data/values.js';
import { isError, pause } from './client.js';

const PARALLEL = 4;
const BATCH_ITEMS_MAX = 25;
const BATCH_CHARACTERS_MAX = 2 ** 21;
const SCAN_ITEMS_MAX = 1000;
const UNPROCESSED_MILLIS = 300_000;
const PAUSE_MILLIS_MAX = 5000;

/** @typedef {import('./convert.js').FileRecord} FileRecord */

/**
 * @typedef {object} Tally receives the outcome of each record
 * @property {(count: number) => void} written
 * @property {(record: FileRecord, reason: string) => void} rejected
 */

/**
 * Runs `work` for each part, a few at a time. After a failure it starts no more, and throws only
 * when all have ended, so that the caller's counts are final.
 *
 * @template T
 * @param {Iterator<T>} parts
 * @param {Task} task
 * @param {(part: T, task: Task) => Promise<void>} work
 */
export async function inParallel(parts, task, work) {
  const failure = new AbortController();
  const signal = AbortSignal.any([task.signal, failure.signal]);
  async function worker() {
    try {
      for (let part = parts.next(); !part.done; part = parts.next()) {
        signal.throwIfAborted();
        await work(part.value, { signal, retrying: task.retrying });
      }
    } catch (error) {
      failure.abort(error);
    }
  }
  await Promise.all(Array.from({ length: PARALLEL }, worker));
  failure.signal.throwIfAborted();
}

/**
 * Sends one batch until nothing is left unprocessed.
 *
 * @param {Api} api @param {Task} task @param {string} table @param {object[]} requests
 * @param {(count: number) => void} written
 */
async function sendBatch(api, task, table, requests, written) {
  const deadline = performance.now() + UNPROCESSED_MILLIS;
  let left = requests;
  for (let millis = 100; ; millis = Math.min(2 * millis, PAUSE_MILLIS_MAX)) {
    /** @type {{UnprocessedItems?: Record<string, object[]>}} */
    const response = await api
      .forTask(task)
      .request('BatchWriteItem', { RequestItems: { [table]: left } });
    const unprocessed = Object.values(response.UnprocessedItems ?? {}).flat();
    written(left.length - unprocessed.length);
    if (unprocessed.length === 0) return;
    left = unprocessed;
    const throttled = new Error('The table is throttling writes.');
    if (performance.now() > deadline) throw throttled;
    task.retrying(throttled);
    await pause(millis, task.signal);
  }
}

/** @param {FileRecord[]} records */
function* batches(records) {
  /** @type {FileRecord[]} */
  let batch = [];
  let characters = 0;
  for (const record of records) {
    const length = JSON.stringify(record).length;
    const isFull = batch.length === BATCH_ITEMS_MAX || characters + length > BATCH_CHARACTERS_MAX;
    if (isFull && batch.length > 0) {
      yield batch;
      [batch, characters] = [[], 0];
    }
    batch.push(record);
    characters += length;
  }
  if (batch.length > 0) yield batch;
}

/** @param {FileRecord} record */
const requestOf = ({ Item, Key }) => (Key ? { DeleteRequest: { Key } } : { PutRequest: { Item } });

/** Equal for all spellings of a key, and for a few different numbers. @param {Value | undefined} value */
function canonical(value) {
  if (!value || typeof value !== 'object') return null;
  if ('N' in value) return Number(value.N);
  return 'B' in value ? String(value.B).replaceAll('=', '') : value;
}

/** The first record of each key, then the second of each, and so on. @param {FileRecord[]} records @param {string[]} keys */
function rounds(records, keys) {
  /** @type {FileRecord[][]} */
  const all = [];
  const counts = new Map();
  for (const record of records) {
    const item = record.Item ?? record.Key;
    const key = JSON.stringify(keys.map((name) => canonical(attribute(item, name))));
    const round = counts.get(key) ?? 0;
    counts.set(key, round + 1);
    (all[round] ??= []).push(record);
  }
  return all;
}

/**
 * Writes records. The last one of a key wins, and an invalid one does not prevent the others.
 *
 * @param {Api} api @param {Task} task @param {Table} table @param {FileRecord[]} records
 * @param {Tally} tally
 */
export async function writeRecords(api, task, table, records, tally) {
  /** @param {FileRecord[]} batch @param {Task} part */
  async function write(batch, part) {
    try {
      await sendBatch(api, part, table.TableName, batch.map(requestOf), tally.written);
    } catch (error) {
      if (!isError(error, 'ValidationException') && !isError(error, 'SerializationException')) {
        throw error;
      }
      // One item is invalid.
      if (batch.length === 1) tally.rejected(batch[0], /** @type {Error} */ (error).message);
      else for (const record of batch) await write([record], part);
    }
  }
  for (const round of rounds(records, keyNames(table))) {
    await inParallel(batches(round), task, write);
  }
}

/**
 * Deletes every item that a scan finds, with one page of keys per segment in memory.
 *
 * @param {Api} api @param {Task} task @param {Table} table
 * @param {(count: number) => void} deleted
 */
export function deleteAll(api, task, table, deleted) {
  const names = Object.fromEntries(keyNames(table).map((name, i) => [`#k${i}`, name]));
  const scan = {
    TableName: table.TableName,
    ProjectionExpression: Object.keys(names).join(', '),
    ExpressionAttributeNames: names,
    ConsistentRead: true,
    Limit: SCAN_ITEMS_MAX,
    TotalSegments: PARALLEL,
  };
  return inParallel(Array.from({ length: PARALLEL }).keys(), task, async (Segment, part) => {
    /** @type {Page} */
    let page = {};
    do {
      const ExclusiveStartKey = page.LastEvaluatedKey;
      page = await api.forTask(part).call('Scan', { ...scan, Segment, ExclusiveStartKey });
      for (const batch of batches((page.Items ?? []).map((Key) => ({ At: '', Key })))) {
        await sendBatch(api, part, table.TableName, batch.map(requestOf), deleted);
      }
    } while (page.LastEvaluatedKey);
  });
}
