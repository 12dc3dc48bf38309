// Lists a table's vector indexes, and finds the items that are most similar to a chosen one.

import { h } from 'preact';
import { keyOf, keyText } from '../data/schema.js';
import { attribute, plainLine } from '../data/values.js';
import { action, selectField } from '../ui/controls.js';
import { Dialog } from '../ui/dialog.js';
import { div, h2, span } from '../ui/dom.js';
import { bytes, number, shortened, words } from '../ui/format.js';
import { useApi, useForm, useLoad } from '../ui/hooks.js';
import { badge, listing, loaded } from '../ui/layout.js';

/** @param {VectorIndex} index */
const searchSchemaText = ({ SearchSchema = [] }) =>
  SearchSchema.map(({ AttributeName, SearchSchemaElementType }) =>
    SearchSchemaElementType === 'HASH' ? `${AttributeName} (HASH)` : AttributeName,
  ).join(', ');

/** @param {VectorIndex[]} indexes @param {(index: VectorIndex) => void} remove */
export const vectorIndexList = (indexes, remove) => [
  h2('', 'Vector indexes'),
  listing(indexes, [
    ['Name', (index) => span('name', index.IndexName)],
    ['Status', (index) => badge(index.Backfilling ? 'BACKFILLING' : index.IndexStatus)],
    ['Vector', (index) => `${index.VectorAttribute.AttributeName} (${index.Dimensions})`],
    ['Distance', (index) => words(index.DistanceFunction)],
    ['Search schema', searchSchemaText],
    ['Items', (index) => number(index.ItemCount), 'number'],
    ['Size', (index) => bytes(index.IndexSizeBytes), 'number'],
    ['', (index) => action('Delete', () => remove(index), { class: 'link alert' }), 'narrow'],
  ]),
];

/** The members that search near an item, within its HASH value. @param {VectorIndex} index @param {Item | undefined} item */
function searchNear(index, item) {
  const name = index.VectorAttribute.AttributeName;
  const vector = attribute(item, name);
  if (!vector || !('L' in vector)) throw new Error(`The item has no vector in ${name}`);
  const SearchVector = vector.L;
  const hash = index.SearchSchema?.find((element) => element.SearchSchemaElementType === 'HASH');
  if (!hash) return { SearchVector };
  const scope = attribute(item, hash.AttributeName);
  if (!scope) throw new Error(`The item has no ${hash.AttributeName}, so it is not in this index`);
  return {
    SearchVector,
    SearchConditionExpression: '#hash = :hash',
    ExpressionAttributeNames: { '#hash': hash.AttributeName },
    ExpressionAttributeValues: { ':hash': scope },
  };
}

/** @param {{table: Table, indexes: VectorIndex[], item: Item, close: () => void}} properties */
export function SimilarItems({ table, indexes, item, close }) {
  const api = useApi();
  const { TableName } = table;
  const { values, bind } = useForm({ index: indexes[0].IndexName, count: '10' });
  const result = useLoad(async () => {
    // The listed item may come from an index that lacks the vector.
    const { Item } = await api.call('GetItem', { TableName, Key: keyOf(table, item) });
    const index = indexes.find(({ IndexName }) => IndexName === values.index) ?? indexes[0];
    const response = await api.call('SearchVectors', {
      TableName,
      IndexName: index.IndexName,
      TopK: Number(values.count),
      ...searchNear(index, Item),
    });
    return response.SearchResults;
  }, [values.index, values.count]);
  const names = indexes.map(({ IndexName }) => IndexName);
  return h(
    Dialog,
    { title: `Items similar to ${shortened(keyText(table, item), 60)}`, close, wide: true },
    div(
      'stack',
      div(
        'row',
        selectField('Vector index', bind('index'), names),
        selectField('Results', bind('count'), ['10', '25', '100']),
      ),
      loaded(result, (matches) =>
        listing(matches, [
          ['Score', ({ Score }) => Score.toPrecision(6), 'number'],
          ['Key', ({ Item }) => shortened(keyText(table, Item), 60)],
          ['Projected attributes', ({ Item }) => shortened(plainLine(Item), 120)],
        ]),
      ),
      div('dialog-footer row end', action('Close', close)),
    ),
  );
}
