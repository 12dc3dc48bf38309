// Items as files, and requests as commands of the AWS CLI.

import { attribute, plainLine, valueText } from './values.js';

/** The attribute names of `items`: `first`, then the most frequent. @param {Item[]} items @param {string[]} first */
export function columnsOf(items, first) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const item of items) {
    for (const name of Object.keys(item)) counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const byCount = [...counts].toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1));
  return [...new Set([...first, ...byCount.map(([name]) => name)])];
}

/** A leading apostrophe stops spreadsheets from evaluating text as a formula. @param {string} text */
function csvText(text) {
  const isFormula = /^[\t\r\n]|^[\s\p{C}]*[=+\-@＝＋－＠]/u.test(text);
  // A spreadsheet that expects another separator ignores the quotes and starts a cell there.
  const guarded = text.replace(/[;\t\r\n](?=[ "]*[=+\-@])/g, "$&'");
  return `"${isFormula ? "'" : ''}${guarded.replaceAll('"', '""')}"`;
}

const CSV_CELLS_MAX = 20_000_000;

/** @param {Item[]} items @param {string[]} keys */
export function csv(items, keys) {
  const columns = columnsOf(items, keys);
  if (columns.length * items.length > CSV_CELLS_MAX) {
    throw new Error('These items have too many different attributes for CSV. Choose JSON.');
  }
  const rows = items.map((item) =>
    columns.map((name) => {
      const value = attribute(item, name);
      if (!value) return '';
      return 'N' in value ? value.N : csvText(valueText(value));
    }),
  );
  return [columns.map(csvText), ...rows].map((row) => `${row.join(',')}\r\n`).join('');
}

/** One item per line. @param {Item[]} items @param {boolean} typed */
export const jsonLines = (items, typed) =>
  items.map((Item) => `${typed ? JSON.stringify({ Item }) : plainLine(Item)}\n`).join('');

/** Quotes for a POSIX shell. @param {string} word */
const quoted = (word) => (/^[\w./:-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** JSON without characters that a terminal could interpret when pasted. @param {unknown} value */
const asciiJson = (value) =>
  JSON.stringify(value).replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** @param {string} name */
const kebab = (name) => name.replace(/\B[A-Z]/g, '-$&').toLowerCase();

/** The CLI takes a leading "-" for an option, and loads values like file://... @param {unknown} value */
const needsJson = (value) => typeof value === 'string' && /[^ -~]|^-|^\w+:\/\//.test(value);

/** @param {string} operation @param {Record<string, unknown>} request @param {Api} api */
export function cliCommand(operation, request, { region, account }) {
  const members = Object.entries(request).filter(([, value]) => value !== undefined);
  const options = members.some(([, value]) => needsJson(value))
    ? [`--cli-input-json ${quoted(asciiJson(request))}`]
    : members.map(([name, value]) => {
        if (typeof value === 'boolean') return `--${value ? '' : 'no-'}${kebab(name)}`;
        return `--${kebab(name)} ${quoted(typeof value === 'string' ? value : asciiJson(value))}`;
      });
  const target = `--endpoint-url ${quoted(location.origin)} --region ${quoted(region)} --no-paginate`;
  // The access key selects the account.
  const key = account ? [`AWS_ACCESS_KEY_ID=${quoted(account)} AWS_SECRET_ACCESS_KEY=partita`] : [];
  return [...key, `aws dynamodb ${kebab(operation)}`, target, ...options].join(' \\\n  ');
}
