// The single-table view: items grouped by item collection, as the table or an index has them.

import { h } from 'preact';
import { parametersFor, startOf } from '../data/query.js';
import { indexesOf, keyNames, keyOf, keyParts, sourceOf, sourceOptions } from '../data/schema.js';
import { attribute, orderedEntries } from '../data/values.js';
import { action, segments } from '../ui/controls.js';
import { a, div, span, tableElement, tbody, td, th, thead, tr } from '../ui/dom.js';
import { counted, shortened } from '../ui/format.js';
import { useApi, useDialog, useLoad } from '../ui/hooks.js';
import { valueView } from '../ui/item-grid.js';
import { empty, loaded } from '../ui/layout.js';
import { pager } from '../ui/pager.js';
import { ResultBar } from '../ui/result-actions.js';
import { go, href, setParameter } from '../ui/route.js';
import { ItemEditor } from './item-editor.js';
import { useSavedNotice } from './saved-notice.js';

const PAGE_SIZE = 200;
const ATTRIBUTES_MAX = 12;

/** @param {Item} item @param {string[]} keys of the source, which have their own columns @param {string[]} first */
function attributes(item, keys, first) {
  const entries = orderedEntries(item, first).filter(([name]) => !keys.includes(name));
  return div(
    'attributes',
    entries
      .slice(0, ATTRIBUTES_MAX)
      .map(([name, value]) => div('', span('note', shortened(name, 30)), valueView(value, 40))),
    entries.length > ATTRIBUTES_MAX && span('note', `and ${entries.length - ATTRIBUTES_MAX} more`),
  );
}

/** @param {Table} table @param {string} index @param {Item[]} items @param {(item: Item) => void} edit */
function collectionTable(table, index, items, edit) {
  const { partition, sort } = keyParts(sourceOf(table, index));
  const keys = [...partition, ...sort];
  const collections = Map.groupBy(items, (item) =>
    JSON.stringify(partition.map((name) => attribute(item, name))),
  );
  /** @param {Item[]} members */
  function collectionCells(members) {
    const [first] = members;
    const query = parametersFor(table, index, first, 'collection');
    const link = { href: href(['tables', table.TableName, 'items'], query) };
    return partition.map((name, i) =>
      th(
        { scope: 'rowgroup', rowSpan: members.length },
        a(link, valueView(attribute(first, name), 60)),
        i === 0 && div('note', counted(members.length, 'item')),
      ),
    );
  }
  return div(
    'scroll',
    tableElement(
      'collections',
      thead(
        '',
        tr(
          '',
          keys.map((name) => th('key', name)),
          th('', 'Attributes'),
          th({ 'aria-label': 'Actions' }),
        ),
      ),
      Array.from(collections.values(), (members) =>
        tbody(
          '',
          members.map((item, i) =>
            tr(
              '',
              i === 0 && collectionCells(members),
              sort.map((name) => td('', valueView(attribute(item, name), 60))),
              td('', attributes(item, keys, keyNames(table))),
              td(
                'narrow',
                action('Edit', () => edit(keyOf(table, item)), { class: 'link' }),
              ),
            ),
          ),
        ),
      ),
    ),
  );
}

/** @param {import('./table.js').Tab} properties */
export function Collections({ table, parameters }) {
  const api = useApi();
  const { element, open, close } = useDialog();
  const index = parameters.get('index') ?? '';
  const start = parameters.get('start');
  const request = {
    TableName: table.TableName,
    IndexName: index || undefined,
    Limit: PAGE_SIZE,
    ExclusiveStartKey: startOf(parameters),
    ReturnConsumedCapacity: 'TOTAL',
  };
  const result = useLoad(() => api.call('Scan', request), [index, start]);
  const notice = useSavedNotice(table, parameters);
  /** @param {Item} item */
  function saved(item) {
    notice.show(item);
    result.reload();
  }
  /** @param {Item} item */
  const edit = (item) => open(h(ItemEditor, { table, item, saved, close }));
  /** @param {string} name */
  const set = (name) => go(['tables', table.TableName, 'collections'], name ? { index: name } : {});
  const more = result.data?.LastEvaluatedKey;
  return [
    div('row', segments('Table or index', { value: index, set }, sourceOptions(indexesOf(table)))),
    pager(
      ['First page', start, () => set(index)],
      ['Next page', more, () => setParameter('start', JSON.stringify(more))],
    ),
    loaded(result, (page) => [
      h(ResultBar, { sent: { operation: 'Scan', request }, page }),
      page.Items?.length
        ? collectionTable(table, index, page.Items, edit)
        : empty(
            'No items',
            index
              ? 'An index contains only the items that have its key attributes.'
              : 'Nothing was found here.',
          ),
    ]),
    (start || more) && span('note', 'A collection may continue on another page.'),
    element,
    notice.element,
  ];
}
