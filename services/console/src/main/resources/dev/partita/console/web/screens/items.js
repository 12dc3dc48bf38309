// Queries and scans. The address holds the query and the page.

import { h } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { deleteItems } from '../data/edit.js';
import { entityReader } from '../data/entities.js';
import { parametersOf, searchOf, startOf } from '../data/query.js';
import { keyNames } from '../data/schema.js';
import { typeOf } from '../data/values.js';
import { action, selectField } from '../ui/controls.js';
import { Confirmation } from '../ui/dialog.js';
import { div } from '../ui/dom.js';
import { counted, shortened } from '../ui/format.js';
import { useApi, useDialog } from '../ui/hooks.js';
import { itemGrid } from '../ui/item-grid.js';
import { empty, errorBox, loaded, note } from '../ui/layout.js';
import { pager } from '../ui/pager.js';
import { DownloadDialog, ResultBar } from '../ui/result-actions.js';
import { href } from '../ui/route.js';
import { useTimeToLive } from '../ui/time-to-live.js';
import { CellEditor } from './cell-editor.js';
import { ItemEditor } from './item-editor.js';
import { useSavedNotice } from './saved-notice.js';
import { SearchForm } from './search-form.js';
import { useSearch } from './search-progress.js';
import { UploadItems } from './upload-items.js';
import { SimilarItems } from './vectors.js';

/** @typedef {import('../data/query.js').Read} Read */
/** @typedef {import('../data/order.js').Sort} Sort */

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

const TYPES_MAX = 1000;

/** The type of a filter on a value of each type. @type {Record<string, string | undefined>} */
const FILTER_TYPES = { S: 'S', N: 'N', B: 'B', BOOL: 'BOOL', SS: 'S', NS: 'N', BS: 'B' };

/** Remembers the types of the attributes, also after a search that finds nothing. @param {Page | undefined} page */
function useTypes(page) {
  const types = useRef(/** @type {Map<string, string>} */ (new Map())).current;
  useMemo(() => {
    for (const [name, value] of (page?.Items ?? []).flatMap((item) => Object.entries(item))) {
      const type = FILTER_TYPES[typeOf(value)];
      if (type && types.size < TYPES_MAX) types.set(name, type);
    }
  }, [page]);
  return types;
}

/** The choice lasts from page to page, but not to another search. @param {Table} table @param {Page | undefined} page @param {string} query */
function useEntity(table, page, query) {
  const [choice, setChoice] = useState({ query, name: '' });
  const value = choice.query === query ? choice.name : '';
  return useMemo(() => {
    const items = page?.Items ?? [];
    const entityOf = entityReader(items, keyNames(table));
    const groups = Map.groupBy(items, entityOf);
    /** @type {[string, string][]} */
    const options = [...new Set([...groups.keys(), value])]
      .filter(Boolean)
      .toSorted()
      .map((name) => [name, `${shortened(name, 40)} (${groups.get(name)?.length ?? 0})`]);
    /** @param {string} name */
    const set = (name) => setChoice({ query, name });
    return {
      page: page && value ? { ...page, Items: groups.get(value) ?? [] } : page,
      field:
        (groups.size > 1 || value) &&
        selectField('Entity', { value, set }, [
          ['', `All on this page (${items.length})`],
          ...options,
        ]),
    };
  }, [page, value, query]);
}

/** @param {Read} read @param {Page} page @param {() => void} upload */
function emptyPage({ operation, request }, page, upload) {
  if (page.LastEvaluatedKey)
    return empty('No matches so far', 'More items remain: continue with the next page.');
  if (
    operation === 'Scan' &&
    !request.IndexName &&
    !request.ExclusiveStartKey &&
    !page.ScannedCount
  )
    return empty(
      'No items',
      'This table is empty. ',
      action('Upload items', upload, { class: 'primary' }),
    );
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
 * @param {Page} properties.whole as it was read
 * @param {Page} properties.page its items of the chosen entity
 * @param {string[]} properties.keys
 * @param {string | undefined} properties.timeToLive
 * @param {import('../ui/item-grid.js').Sorting} properties.sorting
 * @param {(item: Item) => void} properties.announce reports a saved item
 * @param {() => void} properties.refresh
 * @param {() => void} properties.upload
 */
function Result({
  table,
  read,
  whole,
  page,
  keys,
  timeToLive,
  sorting,
  announce,
  refresh,
  upload,
}) {
  const api = useApi();
  const { element, open, close } = useDialog();
  const [chosen, select] = useState(/** @type {Item[]} */ ([]));
  // An edited cell changes its row only: repeating a filtered search could read the whole table.
  const [edits, setEdits] = useState(/** @type {Map<Item, Item>} */ (new Map()));
  const items = useMemo(
    () => (page.Items ?? []).map((item) => edits.get(item) ?? item),
    [page, edits],
  );
  const selected = chosen.filter((item) => items.includes(item));
  const [first] = selected;
  const indexes = table.VectorIndexes;
  /** @param {Item} item */
  function saved(item) {
    announce(item);
    refresh();
  }
  /** @param {Item} [item] */
  const edit = (item) => open(h(ItemEditor, { table, item, saved, close }));
  /** @param {Item} item @param {string} name @param {HTMLElement} cell */
  function editCell(item, name, cell) {
    if (keyNames(table).includes(name)) return edit(item);
    /** @param {Item} changed */
    function replace(changed) {
      /** @param {Item} other */
      const current = (other) => (other === item ? changed : other);
      setEdits(
        (old) => new Map((whole.Items ?? []).map((each) => [each, current(old.get(each) ?? each)])),
      );
      select((old) => old.map(current));
      announce(changed);
    }
    const properties = { table, item, name, items, cell, timeToLive, saved: replace, close };
    return open(h(CellEditor, properties));
  }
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
      { sent: read, page: whole },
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
      ? whole.Items?.length
        ? empty('No items of this entity', 'This page has only other entities.')
        : emptyPage(read, page, upload)
      : itemGrid(items, keys, {
          verb: 'Edit',
          open: edit,
          selection: { selected, select },
          editCell,
          page,
          sorting,
          timeToLive,
          scope: table.TableArn,
        }),
    element,
  ];
}

/** @param {import('./table.js').Tab} properties */
export function Items({ table, parameters, changed }) {
  const search = searchOf(parameters);
  const query = parametersOf(search).toString();
  const start = parameters.get('start');
  const startKey = startOf(parameters);
  const [runs, setRuns] = useState(0);
  const { result, progress } = useSearch(table, search, startKey, [query, start, runs]);
  const types = useTypes(result.data?.page);
  const entity = useEntity(table, result.data?.page, query);
  const { element, open, close } = useDialog();
  const timeToLive = useTimeToLive(table);
  const notice = useSavedNotice(table, parameters);
  // The order lasts from page to page, but not to another search.
  const [order, setOrder] = useState({ query, sort: /** @type {Sort | null} */ (null) });
  /** @type {import('../ui/item-grid.js').Sorting} */
  const sorting = [order.query === query ? order.sort : null, (sort) => setOrder({ query, sort })];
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
    h(SearchForm, { table, types, initial: search, run }),
    div(
      'row paging',
      entity.field,
      pager(
        ['First page', start, () => run(search)],
        ['Previous page', back, () => location.assign(back ?? '')],
        ['Next page', more, () => next(more)],
      ),
    ),
    progress,
    (result.data || !progress) &&
      loaded(result, ({ read, keys, page, error, isCancelled }) => [
        errorBox(error),
        (error || isCancelled) &&
          div(
            { class: 'notice warning', role: 'status' },
            'The search stopped before the page was full. The next page continues it.',
          ),
        h(Result, {
          table,
          read,
          keys,
          whole: page,
          page: entity.page ?? page,
          sorting,
          refresh,
          timeToLive: timeToLive.data,
          announce: notice.show,
          upload: () => open(h(UploadItems, { table, changed: refresh, close })),
        }),
      ]),
    timeToLive.error && note(`Time to live is not shown as dates: ${timeToLive.error.message}`),
    notice.element,
    element,
  ];
}
