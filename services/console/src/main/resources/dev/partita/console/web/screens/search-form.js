// The form for a query or scan.

import { useLayoutEffect } from 'preact/hooks';
import {
  EMPTY_FILTER,
  FILTERS_MAX,
  FILTER_OPERATORS,
  KEY_OPERATORS,
  UNARY_OPERATORS,
} from '../data/query.js';
import { indexesOf, keyNames, keyType, sourceOptions } from '../data/schema.js';
import {
  action,
  countField,
  segments,
  selectField,
  submitting,
  textField,
} from '../ui/controls.js';
import { button, div, form } from '../ui/dom.js';
import { binder, useForm } from '../ui/hooks.js';

/** @typedef {import('../data/query.js').Search} Search */
/** @typedef {import('../data/query.js').Filter} Filter */

/** @param {Table} table @param {Search} search @param {ReturnType<typeof binder<Search>>} bind */
function keyRow(table, search, bind) {
  const index = indexesOf(table).find(({ IndexName }) => IndexName === search.index);
  const [partition, sort] = keyNames(index ?? table);
  /** @param {string} name */
  const hint = (name) => ({ S: 'String', N: 'Number' })[keyType(table, name)] ?? 'Base64';
  const isBetween = search.op === 'between';
  return div(
    'row fill',
    textField(`Partition key ${partition}`, bind('pk'), {
      required: true,
      placeholder: hint(partition),
    }),
    sort && [
      selectField('Condition', bind('op'), KEY_OPERATORS),
      textField(`Sort key ${sort}`, bind('sk'), { placeholder: `${hint(sort)}, optional` }),
      isBetween && textField('And', bind('sk2'), { required: search.sk !== '' }),
      selectField('Order', bind('order'), [
        ['ascending', 'Ascending'],
        ['descending', 'Descending'],
      ]),
    ],
  );
}

/** @param {Filter} filter @param {(filter: Filter) => void} change @param {() => void} remove */
function filterRow(filter, change, remove) {
  const bind = binder(filter, change);
  return div(
    'row fill',
    textField('Attribute', bind('path'), {
      required: true,
      placeholder: 'name, map.name or list[0]',
    }),
    selectField('Operator', bind('op'), FILTER_OPERATORS),
    !UNARY_OPERATORS.includes(filter.op) && [
      selectField('Type', bind('type'), [
        ['S', 'String'],
        ['N', 'Number'],
        ['B', 'Binary'],
        ['BOOL', 'Boolean'],
        ['NULL', 'Null'],
      ]),
      filter.type !== 'NULL' && textField('Value', bind('value')),
      filter.op === 'between' && textField('And', bind('value2')),
    ],
    action('Remove', remove),
  );
}

/** @param {{table: Table, initial: Search, run: (search: Search) => void}} properties */
export function SearchForm({ table, initial, run }) {
  const { values, set, bind } = useForm(initial);
  // Follows the address without remounting, which would drop the focus.
  useLayoutEffect(() => set(initial), [JSON.stringify(initial)]);
  const { filters } = values;
  /** @param {Filter[]} changed */
  const setFilters = (changed) => set({ ...values, filters: changed });
  return form(
    { class: 'card', onSubmit: submitting(() => run(values)) },
    div(
      'row',
      segments('Operation', bind('mode'), [
        ['scan', 'Scan'],
        ['query', 'Query'],
      ]),
      selectField('Table or index', bind('index'), sourceOptions(indexesOf(table))),
      selectField('Consistency', bind('read'), [
        ['eventual', 'Eventual'],
        ['strong', 'Strong'],
      ]),
      countField('Page size', bind('limit'), { max: 999 }),
      filters.length > 1 &&
        selectField('Match', bind('match'), [
          ['all', 'All filters'],
          ['any', 'Any filter'],
        ]),
    ),
    values.mode === 'query' && keyRow(table, values, bind),
    filters.map((filter, i) =>
      filterRow(
        filter,
        (changed) => setFilters(filters.with(i, changed)),
        () => setFilters(filters.toSpliced(i, 1)),
      ),
    ),
    div(
      'row',
      button('primary', 'Run'),
      action('Add filter', () => setFilters([...filters, EMPTY_FILTER]), {
        disabled: filters.length >= FILTERS_MAX,
      }),
    ),
  );
}
