// Items as a table with a column for each attribute.

import { columnsOf } from '../data/export.js';
import { attribute, typeOf, valueText } from '../data/values.js';
import { action } from './controls.js';
import { div, input, span, tableElement, tbody, td, th, thead, tr } from './dom.js';
import { counted, shortened } from './format.js';
import { note } from './layout.js';

const COLUMNS_MAX = 40;

/** Strings that a browser would show like another string, or that look quoted already. */
const AMBIGUOUS = /^[ "]| $| {2}|[^\S ]/;

/** As JSON, with no-break spaces, which a browser does not collapse. @param {string} text */
const quoted = (text) =>
  JSON.stringify(text)
    .replace(/[^\S ]/g, (space) => `\\u${space.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .replaceAll(' ', '\u00a0');

/** A value, styled by its type. @param {Value | undefined} value */
export function valueView(value, lengthMax = 100) {
  if (!value) return null;
  const type = typeOf(value);
  const text = valueText(value);
  const shown = type === 'S' && AMBIGUOUS.test(text) ? quoted(text) : text;
  return span({ class: `value type-${type}`, title: type }, shortened(shown, lengthMax) || '""');
}

/** @typedef {{selected: Item[], select: (items: Item[]) => void}} Selection */

/** @param {Item[]} items @param {Selection} selection @param {string} name */
function checkbox(items, { selected, select }, name) {
  const checked = items.every((item) => selected.includes(item));
  const others = () => selected.filter((item) => !items.includes(item));
  const onChange = () => select(checked ? others() : [...others(), ...items]);
  return input({ type: 'checkbox', 'aria-label': name, checked, onChange });
}

/**
 * @param {Item[]} items
 * @param {string[]} keys the first columns
 * @param {{verb: string, open: (item: Item) => void, selection?: Selection}} behavior
 */
export function itemGrid(items, keys, { verb, open, selection }) {
  const all = columnsOf(items, keys);
  const columns = all.slice(0, COLUMNS_MAX);
  const head = tr(
    '',
    selection && th('narrow', checkbox(items, selection, 'Select all')),
    th({ class: 'narrow', 'aria-label': 'Actions' }),
    columns.map((name) =>
      th({ class: keys.includes(name) ? 'key' : '', scope: 'col' }, shortened(name, 60)),
    ),
  );
  const rows = items.map((item, row) =>
    tr(
      selection?.selected.includes(item) ? 'selected' : '',
      selection && td('narrow', checkbox([item], selection, `Select row ${row + 1}`)),
      td(
        'narrow',
        action(verb, () => open(item), { class: 'link' }),
      ),
      columns.map((name) => td('', valueView(attribute(item, name)))),
    ),
  );
  const hidden = all.length - columns.length;
  return [
    div('scroll', tableElement('items', thead('', head), tbody('', rows))),
    hidden > 0 &&
      note(`${counted(hidden, 'more attribute')} not shown. Open an item to see all of it.`),
  ];
}
