// Guesses the entities of a single-table design, and which attributes say most in little room.

import { attribute, typeOf, valueText } from './values.js';

/** The markers of ElectroDB, DynamoDB-Toolbox, OneTable and Amplify, then names that people use. */
const MARKERS = [/^(__edb_e__|_et|_type|__typename)$/, /^(entity|entity_?type|item_?type|type)$/i];
const ENTITIES_MAX = 40;
const SHORT_LENGTH = 19;

/** @param {Item} item @param {string} name */
function textOf(item, name) {
  const value = attribute(item, name);
  return value && 'S' in value ? value.S : '';
}

/** Such as "USER / ORDER" for the key USER#1, ORDER#2. @param {Item} item @param {string[]} keys */
function prefixes(item, keys) {
  const found = keys.map((name) => /^(\$?[a-z]\w*)#|^([A-Z_]+)$/i.exec(textOf(item, name)));
  // A whole key names an entity only as a constant in capitals, after a key with a prefix.
  const names = found.map(
    (match, i) => match?.[1] ?? (i > 0 && match?.[2] === match?.[2]?.toUpperCase() && match?.[2]),
  );
  return names[0] ? [...new Set(names.filter(Boolean))].join(' / ') : '';
}

/**
 * Returns what tells these items apart: an attribute that names the entity, or else the prefixes of
 * the table's key. An item of unknown entity has the empty name.
 *
 * @param {Item[]} items
 * @param {string[]} keys of the table
 * @returns {(item: Item) => string}
 */
export function entityReader(items, keys) {
  const names = [...new Set(items.flatMap((item) => Object.keys(item)))];
  const readers = MARKERS.flatMap((marker) => names.filter((name) => marker.test(name))).map(
    (name) => (/** @type {Item} */ item) => textOf(item, name),
  );
  const reader = [...readers, (/** @type {Item} */ item) => prefixes(item, keys)].find((each) => {
    const known = items.map(each).filter(Boolean);
    return 2 * known.length > items.length && new Set(known).size <= ENTITIES_MAX;
  });
  return reader ?? (() => '');
}

/**
 * Orders attribute names: short values, long texts, collections, and then what libraries keep for
 * themselves. Names of the same rank keep their order.
 *
 * @param {string[]} names
 * @param {Item[]} items
 */
export function shortFirst(names, items) {
  /** @type {Map<string, {count: number, length: number, isNested: boolean}>} */
  const sizes = new Map();
  for (const [name, value] of items.flatMap((item) => Object.entries(item))) {
    const size = sizes.get(name) ?? { count: 0, length: 0, isNested: false };
    size.count++;
    size.isNested ||= !['S', 'N', 'B', 'BOOL', 'NULL'].includes(typeOf(value));
    size.length += 'S' in value || 'B' in value ? valueText(value).length : 0;
    sizes.set(name, size);
  }
  /** @param {string} name */
  function rank(name) {
    const { count = 0, length = 0, isNested = false } = sizes.get(name) ?? {};
    if (/^(_|[gl]si\d*_?[ps]k$)/i.test(name)) return 3;
    return isNested ? 2 : Number(length > SHORT_LENGTH * count);
  }
  const ranks = new Map(names.map((name) => [name, rank(name)]));
  return names.toSorted((a, b) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0));
}
