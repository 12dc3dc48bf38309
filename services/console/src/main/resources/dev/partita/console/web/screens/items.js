// Queries and scans. The address holds the query and the page.

import { h } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { deleteItems } from '../data/edit.js';
import { parametersOf, readOf, searchOf, startOf } from '../data/query.js';
import { keyNames, sourceOf } from '../data/schema.js';
import { action } from '../ui/controls.js';
import { Confirmation } from '../ui/dialog.js';
import { counted } from '../ui/format.js';
import { useApi, useDialog, useLoad } from '../ui/hooks.js';
import { itemGrid } from '../ui/item-grid.js';
import { empty, loaded } from '../ui/layout.js';
import { pager } from '../ui/pager.js';
import { DownloadDialog, ResultBar } from '../ui/result-actions.js';
import { href } from '../ui/route.js';
import { ItemEditor } from './item-editor.js';
import { SearchForm } from './search-form.js';
import { SimilarItems } from './vectors.js';

/** @typedef {import('../data/query.js').Read} Read */

/** @param {Api} api @param {Read} read */
async function* allPages(api, { operation, request }) {
  /** @type {Item | undefined} */
  let ExclusiveStartKey;
  do {
    /** @type {Page} */
    const page = await api.call(operation, { ...request, Limit: undefined, ExclusiveStartKey });
    yield page.Items ?? [];
    ExclusiveStartKey = page.LastEvaluatedKey;
  } while (ExclusiveStartKey);
}

/** @param {Page} page */
function emptyPage(page) {
  if (page.LastEvaluatedKey)
    return empty('No matches on this page', 'More items remain: continue with the next page.');
  return empty(
    'No items',
    page.ScannedCount
      ? 'The filters rejected every item that was read.'
      : 'Nothing was found here.',
  );
}

/**
 * @param {object} properties
 * @param {Table} properties.table
 * @param {Read} properties.read
 * @param {Page} properties.page
 * @param {string[]} properties.keys
 * @param {() => void} properties.refresh
 */
function Result({ table, read, page, keys, refresh }) {
  const api = useApi();
  const { element, open, close } = useDialog();
  const [chosen, select] = useState(/** @type {Item[]} */ ([]));
  const items = page.Items ?? [];
  const selected = chosen.filter((item) => items.includes(item));
  const [first] = selected;
  const indexes = table.VectorIndexes;
  /** @param {Item} [item] */
  const edit = (item) => open(h(ItemEditor, { table, item, saved: refresh, close }));
  const remove = () =>
    h(Confirmation, {
      title: `Delete ${counted(selected.length, 'item')}?`,
      text: `They are deleted from ${table.TableName} in ${api.region}. This cannot be undone.`,
      verb: 'Delete',
      submit: (task) => deleteItems(api.forTask(task), table, selected).finally(refresh),
      close,
    });
  const download = () =>
    h(DownloadDialog, {
      name: table.TableName,
      items: selected.length > 0 ? selected : items,
      keys,
      pages: (task) => allPages(api.forTask(task), read),
      close,
    });
  return [
    h(
      ResultBar,
      { sent: read, page },
      selected.length > 0 &&
        action(`Delete ${counted(selected.length, 'item')}`, () => open(remove()), {
          class: 'danger',
        }),
      indexes &&
        action(
          'Find similar',
          () => open(h(SimilarItems, { table, indexes, item: first, close })),
          {
            disabled: selected.length !== 1,
            title: 'Select one item',
          },
        ),
      action('Create item', () => edit()),
      action('Download', () => open(download())),
    ),
    items.length === 0
      ? emptyPage(page)
      : itemGrid(items, keys, { verb: 'Edit', open: edit, selection: { selected, select } }),
    element,
  ];
}

/** @param {import('./table.js').Tab} properties */
export function Items({ table, parameters, changed }) {
  const api = useApi();
  const search = searchOf(parameters);
  const query = parametersOf(search).toString();
  const start = parameters.get('start');
  const startKey = startOf(parameters);
  const [runs, setRuns] = useState(0);
  const result = useLoad(async () => {
    const keys = [...keyNames(sourceOf(table, search.index)), ...keyNames(table)];
    const read = readOf(table, search, startKey);
    return { read, keys, page: await api.call(read.operation, read.request) };
  }, [query, start, runs]);
  /** The address of the page before each visited page. */
  const previous = useRef(/** @type {Map<string, string>} */ (new Map())).current;
  /** @param {import('../data/query.js').Search} wanted @param {Item} [from] */
  const address = (wanted, from) =>
    href(['tables', table.TableName, 'items'], parametersOf(wanted, from));
  /** @param {import('../data/query.js').Search} wanted */
  function run(wanted) {
    if (!start && parametersOf(wanted).toString() === query) {
      setRuns(runs + 1);
      changed();
    } else {
      location.hash = address(wanted);
    }
  }
  /** @param {Item | undefined} from */
  function next(from) {
    previous.set(`${query} ${JSON.stringify(from)}`, location.hash);
    location.hash = address(search, from);
  }
  function refresh() {
    result.reload();
    changed();
  }
  const back = previous.get(`${query} ${start}`);
  const more = result.data?.page.LastEvaluatedKey;
  return [
    h(SearchForm, { table, initial: search, run }),
    pager(
      ['First page', start, () => run(search)],
      ['Previous page', back, () => location.assign(back ?? '')],
      ['Next page', more, () => next(more)],
    ),
    loaded(result, (data) => h(Result, { table, ...data, refresh })),
  ];
}
