// The tables, indexes and attributes that the PartiQL screen knows.

import { useMemo, useState } from 'preact/hooks';
import { isError } from '../api/client.js';
import { targetOf } from '../data/partiql.js';
import { useLoad } from '../ui/hooks.js';
import { tableNames } from '../api/table-names.js';

const ATTRIBUTES_MAX = 500;
const TABLES_MAX = 50;
const SAMPLE_ITEMS = 25;

/** Undefined if there is no such table. @param {Api} api @param {string} TableName */
export async function describe(api, TableName) {
  if (!/^[\w.-]{3,255}$/.test(TableName)) return undefined;
  try {
    return (await api.call('DescribeTable', { TableName })).Table;
  } catch (error) {
    if (isError(error, 'ResourceNotFoundException')) return undefined;
    throw error;
  }
}

/**
 * Attributes other than keys come from results and from samples that the user asks for, because a
 * sample is a scan that consumes capacity.
 *
 * @param {Api} api @param {string} statement
 */
export function useNames(api, statement) {
  const name = useMemo(() => targetOf(statement).table, [statement]);
  const tables = useLoad(() => tableNames(api), []);
  const isPossible = !tables.data?.isComplete || tables.data.names.includes(name);
  const table = useLoad(
    async () => (isPossible ? describe(api, name) : undefined),
    [name, isPossible],
  );
  const [attributes, setAttributes] = useState(/** @type {Map<string, string[]>} */ (new Map()));
  /** @param {Item[]} items @param {string} source a table */
  const learn = (items, source) =>
    setAttributes((known) => {
      const all = new Set([...(known.get(source) ?? []), ...items.flatMap(Object.keys)]);
      return new Map([...known].slice(1 - TABLES_MAX)).set(
        source,
        [...all].slice(0, ATTRIBUTES_MAX),
      );
    });
  return {
    names: {
      tables: tables.data?.names ?? [],
      table: table.data,
      attributes: attributes.get(name) ?? [],
    },
    error: tables.error ?? table.error,
    learn,
    async sample() {
      const page = await api.call('Scan', { TableName: name, Limit: SAMPLE_ITEMS });
      learn(page.Items ?? [], name);
    },
  };
}
