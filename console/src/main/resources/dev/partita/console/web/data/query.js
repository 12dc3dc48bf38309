// A query or scan as the form has it, in the address, and as a request.

import { keyNames, keyType, sourceOf } from './schema.js';

export const KEY_OPERATORS = ['=', '<', '<=', '>', '>=', 'between', 'begins with'];
export const UNARY_OPERATORS = ['exists', 'not exists'];
export const FILTER_OPERATORS = [
  ...KEY_OPERATORS,
  '<>',
  'contains',
  'not contains',
  ...UNARY_OPERATORS,
];
export const FILTERS_MAX = 20;

const DEFAULTS = {
  mode: 'scan',
  index: '',
  pk: '',
  op: '=',
  sk: '',
  sk2: '',
  order: 'ascending',
  read: 'eventual',
  limit: '50',
  match: 'all',
};

export const EMPTY_FILTER = { path: '', op: '=', type: 'S', value: '', value2: '' };

/** @typedef {typeof EMPTY_FILTER} Filter */
/** @typedef {typeof DEFAULTS & {filters: Filter[]}} Search */

/** @param {URLSearchParams} parameters @returns {Search} */
export function searchOf(parameters) {
  const fields = Object.entries(DEFAULTS).map(([name, value]) => [
    name,
    parameters.get(name) ?? value,
  ]);
  const filters = parameters.getAll('filter').map((text) => {
    const parts = JSON.parse(text);
    if (!Array.isArray(parts)) throw new Error('Invalid filter in the address');
    const [path = '', op = '=', type = 'S', value = '', value2 = ''] = parts.map(String);
    return { path, op, type, value, value2 };
  });
  if (filters.length > FILTERS_MAX)
    throw new Error(`More than ${FILTERS_MAX} filters in the address`);
  return { ...Object.fromEntries(fields), filters };
}

/** @param {Search} search @param {Item} [start] the exclusive start key */
export function parametersOf({ filters, ...fields }, start) {
  const defaults = new Map(Object.entries(DEFAULTS));
  const parameters = new URLSearchParams(
    Object.entries(fields).filter(([name, value]) => value !== defaults.get(name)),
  );
  for (const { path, op, type, value, value2 } of filters) {
    parameters.append('filter', JSON.stringify([path, op, type, value, value2]));
  }
  if (start) parameters.set('start', JSON.stringify(start));
  return parameters;
}

/** @param {string} type @param {string} text @returns {Value} */
function typed(type, text) {
  if (type === 'NULL') return { NULL: true };
  if (type === 'N') return { N: text.trim() };
  if (type === 'B') return { B: text.trim() };
  if (type === 'S') return { S: text };
  if (type === 'BOOL' && /^(true|false)$/.test(text)) return { BOOL: text === 'true' };
  throw new Error(`Not a value of type ${type}: ${text}`);
}

/** Collects placeholders, so that no text of the user becomes part of an expression. */
class Expressions {
  /** @type {Record<string, string>} */
  names = {};
  /** @type {Item} */
  values = {};

  /** @param {string} name */
  name(name) {
    const placeholder = `#n${Object.keys(this.names).length}`;
    this.names[placeholder] = name;
    return placeholder;
  }

  /** A path such as a.b[0]; a backslash makes the next character part of the name. @param {string} path */
  path(path) {
    return path.replace(/\[\d+\]|\.|(?:\\.|(?!\[\d+\])[^.])+/gs, (part) =>
      /^(\.|\[\d+\])$/.test(part) ? part : this.name(part.replace(/\\(.)/gs, '$1')),
    );
  }

  /** @param {string} type @param {string} text */
  value(type, text) {
    const placeholder = `:v${Object.keys(this.values).length}`;
    this.values[placeholder] = typed(type, text);
    return placeholder;
  }

  /** @param {string} subject @param {Omit<Filter, 'path'>} condition */
  condition(subject, { op, type, value, value2 }) {
    if (!FILTER_OPERATORS.includes(op)) throw new Error(`Unknown operator ${op}`);
    if (op === 'exists') return `attribute_exists(${subject})`;
    if (op === 'not exists') return `attribute_not_exists(${subject})`;
    const operand = this.value(type, value);
    if (op === 'between') return `${subject} BETWEEN ${operand} AND ${this.value(type, value2)}`;
    if (op === 'begins with') return `begins_with(${subject}, ${operand})`;
    if (op === 'contains') return `contains(${subject}, ${operand})`;
    if (op === 'not contains') return `NOT contains(${subject}, ${operand})`;
    return `${subject} ${op} ${operand}`;
  }
}

/** @param {Table} table @param {Search} search @param {Expressions} expressions */
function keyCondition(table, search, expressions) {
  const [partition, sort] = keyNames(sourceOf(table, search.index));
  const value = expressions.value(keyType(table, partition), search.pk);
  const condition = `${expressions.name(partition)} = ${value}`;
  if (!sort || !(search.sk || (search.op === 'between' && search.sk2))) return condition;
  const range = { op: search.op, type: keyType(table, sort), value: search.sk, value2: search.sk2 };
  return `${condition} AND ${expressions.condition(expressions.name(sort), range)}`;
}

/** @typedef {{operation: 'Query' | 'Scan', request: Record<string, unknown>}} Read */

/** @param {Table} table @param {Search} search @param {Item} [start] @returns {Read} */
export function readOf(table, search, start) {
  const isQuery = search.mode === 'query';
  if (!/^[1-9]\d{0,2}$/.test(search.limit)) throw new Error('The page size must be 1 to 999');
  const expressions = new Expressions();
  const KeyConditionExpression = isQuery ? keyCondition(table, search, expressions) : undefined;
  const filters = search.filters.map((f) => expressions.condition(expressions.path(f.path), f));
  /** @param {object} map */
  const unlessEmpty = (map) => (Object.keys(map).length > 0 ? map : undefined);
  return {
    operation: isQuery ? 'Query' : 'Scan',
    request: {
      TableName: table.TableName,
      IndexName: search.index || undefined,
      KeyConditionExpression,
      FilterExpression: filters.join(search.match === 'any' ? ' OR ' : ' AND ') || undefined,
      ExpressionAttributeNames: unlessEmpty(expressions.names),
      ExpressionAttributeValues: unlessEmpty(expressions.values),
      ScanIndexForward: isQuery && search.order === 'descending' ? false : undefined,
      ConsistentRead: search.read === 'strong' || undefined,
      Limit: Number(search.limit),
      ExclusiveStartKey: start,
      ReturnConsumedCapacity: 'TOTAL',
    },
  };
}
