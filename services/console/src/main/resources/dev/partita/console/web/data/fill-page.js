// Repeats a query or scan with a filter until it has a page of matches.

const READ_ITEMS_MAX = 100_000;
const PAGE_CHARACTERS_MAX = 8 * 2 ** 20;

/** @typedef {{page: Page, isCancelled?: boolean, error?: Error}} Outcome a page that may have ended early */

/** @param {Page} first @param {Page} second @returns {Page} */
const joined = (first, second) => ({
  Items: [...(first.Items ?? []), ...(second.Items ?? [])],
  ScannedCount: (first.ScannedCount ?? 0) + (second.ScannedCount ?? 0),
  LastEvaluatedKey: second.LastEvaluatedKey,
  ConsumedCapacity: {
    CapacityUnits:
      (first.ConsumedCapacity?.CapacityUnits ?? 0) + (second.ConsumedCapacity?.CapacityUnits ?? 0),
  },
});

/** Drops surplus items; the next page starts after the last one kept. @param {Page} page @param {number} size @param {string[]} keys @returns {Page} */
function cut(page, size, keys) {
  const { Items = [] } = page;
  if (Items.length <= size) return page;
  const LastEvaluatedKey = Object.fromEntries(keys.map((name) => [name, Items[size - 1][name]]));
  return { ...page, Items: Items.slice(0, size), LastEvaluatedKey };
}

/**
 * Reads one page. Each further request reads as many items as all before it, so a rare match needs
 * few requests and a frequent one costs at most twice what it must.
 *
 * @param {Api} api
 * @param {import('./query.js').Read} read its limit is the size of the page
 * @param {string[]} keys the key attributes of the index and the table
 * @param {Task} task cancelling it ends the page at once
 * @param {(page: Page) => void} report receives the page so far, before each further request
 * @returns {Promise<Outcome>}
 */
export async function fillPage(api, { operation, request }, keys, task, report) {
  const size = Number(request.Limit);
  let page = await api.call(operation, request);
  if (!request.FilterExpression) return { page };
  let characters = JSON.stringify(page.Items).length;
  while (page.LastEvaluatedKey && (page.Items ?? []).length < size) {
    if (characters > PAGE_CHARACTERS_MAX) break;
    if (task.signal.aborted) return { page, isCancelled: true };
    report(page);
    const Limit = Math.min(READ_ITEMS_MAX, Math.max(size, page.ScannedCount ?? 0));
    const further = { ...request, Limit, ExclusiveStartKey: page.LastEvaluatedKey };
    try {
      const more = await untilAborted(api.forTask(task).call(operation, further), task.signal);
      characters += JSON.stringify(more.Items).length;
      page = joined(page, more);
    } catch (error) {
      if (task.signal.aborted) return { page, isCancelled: true };
      return { page, error: /** @type {Error} */ (error) };
    }
  }
  return { page: cut(page, size, keys) };
}

/** @template T @param {Promise<T>} promise @param {AbortSignal} signal @returns {Promise<T>} */
const untilAborted = (promise, signal) =>
  new Promise((resolve, reject) => {
    signal.addEventListener('abort', reject);
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', reject));
  });
