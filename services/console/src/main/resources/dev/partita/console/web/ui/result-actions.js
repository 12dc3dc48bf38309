// What every result offers: its cost, its CLI command, its code and its download.

import { h } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { store, stored } from '../api/storage.js';
import { PROGRAMS } from '../data/code.js';
import { cliCommand, csv, jsonLines } from '../data/export.js';
import { action, segments, selectField } from './controls.js';
import { Dialog, FormDialog } from './dialog.js';
import { div, pre, span } from './dom.js';
import { counted, number } from './format.js';
import { useApi, useDialog, useForm } from './hooks.js';
import { errorBox, note } from './layout.js';

const DOWNLOAD_ITEMS_MAX = 100_000;
const DOWNLOAD_CHARACTERS_MAX = 64 * 2 ** 20;

/**
 * Text to read and copy.
 *
 * @param {{title: string, text: string, close: () => void, children?: Children}} properties
 */
export function TextDialog({ title, text, close, children }) {
  const ref = useRef(/** @type {HTMLPreElement | null} */ (null));
  const [outcome, setOutcome] = useState('');
  useEffect(() => setOutcome(''), [text]);
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      setOutcome('Copied');
    } catch {
      if (ref.current) getSelection()?.selectAllChildren(ref.current);
      setOutcome('Press Ctrl+C to copy');
    }
  }
  return h(
    Dialog,
    { title, close, wide: true },
    children,
    pre({ ref, tabIndex: 0 }, text),
    div(
      'row end',
      span({ class: 'note', role: 'status' }, outcome),
      action('Close', close),
      action('Copy', copy, { class: 'primary' }),
    ),
  );
}

/**
 * A request as a program.
 *
 * @param {{sent: import('../data/code.js').Sent, close: () => void}} properties
 */
function CodeDialog({ sent, close }) {
  const { region, credentials, account } = useApi();
  const languages = Object.keys(PROGRAMS);
  const [value, setValue] = useState(() => {
    const last = stored('localStorage', 'language', '');
    return languages.find((language) => language === last) ?? languages[0];
  });
  /** @param {string} language */
  function set(language) {
    store('localStorage', 'language', language);
    setValue(language);
  }
  const key = credentials ? undefined : account || 'partita';
  let text = '';
  let error;
  try {
    text = PROGRAMS[value](sent, { endpoint: location.origin, region, key });
  } catch (thrown) {
    error = /** @type {Error} */ (thrown);
  }
  return h(
    TextDialog,
    { title: 'Code', text, close },
    div(
      'row between',
      segments(
        'Language',
        { value, set },
        languages.map((language) => [language, language]),
      ),
      note(
        'The program reads to the last page.',
        credentials && ' The SDK finds your credentials as usual.',
      ),
    ),
    errorBox(error),
  );
}

/** Items returned against items read. PartiQL does not report the latter. @param {Page} page */
function countsText({ Items = [], ScannedCount }) {
  const returned = `${number(Items.length)} returned`;
  return ScannedCount === undefined ? returned : `${returned} of ${number(ScannedCount)} read`;
}

/**
 * The line above a result: what it read and cost, its actions, its CLI command and its code.
 *
 * @param {object} properties
 * @param {{operation: string, request: Record<string, unknown>}} properties.sent
 * @param {Page} properties.page
 * @param {boolean} [properties.isWrite]
 * @param {Children} [properties.children] further actions
 */
export function ResultBar({ sent, page, isWrite, children }) {
  const api = useApi();
  const { element, open, close } = useDialog();
  const units = page.ConsumedCapacity?.CapacityUnits;
  const summary = [
    isWrite ? 'Statement executed' : countsText(page),
    units !== undefined && counted(units, isWrite ? 'write unit' : 'read unit'),
  ];
  function showCommand() {
    const text = cliCommand(sent.operation, sent.request, api);
    open(h(TextDialog, { title: 'AWS CLI command', text, close }));
  }
  return div(
    'row between',
    span({ role: 'status' }, summary.filter(Boolean).join(' · ')),
    div(
      'row',
      children,
      action('Copy as CLI', showCommand),
      action('Copy as code', () => open(h(CodeDialog, { sent, close }))),
    ),
    element,
  );
}

/** @param {AsyncIterable<Item[]>} pages */
async function collect(pages) {
  /** @type {Item[]} */
  const items = [];
  let characters = 0;
  for await (const page of pages) {
    for (const item of page) items.push(item);
    characters += JSON.stringify(page).length;
    if (items.length > DOWNLOAD_ITEMS_MAX || characters > DOWNLOAD_CHARACTERS_MAX) {
      throw new Error(
        `The result exceeds ${number(DOWNLOAD_ITEMS_MAX)} items or 64 MiB. Use "partita export".`,
      );
    }
  }
  return items;
}

/** @param {string} name @param {string} content */
function save(name, content) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/**
 * @param {object} properties
 * @param {string} properties.name of the file, without its extension
 * @param {Item[]} properties.items
 * @param {string[]} properties.keys
 * @param {(task: Task) => AsyncIterable<Item[]>} [properties.pages] reads the whole result
 * @param {() => void} properties.close
 */
export function DownloadDialog({ name, items, keys, pages, close }) {
  const { values, bind } = useForm({ format: 'csv', scope: 'page' });
  /** @param {Task} task */
  async function submit(task) {
    const all = pages && values.scope === 'all' ? await collect(pages(task)) : items;
    task.signal.throwIfAborted();
    if (values.format === 'csv') save(`${name}.csv`, csv(all, keys));
    else save(`${name}.jsonl`, jsonLines(all, values.format === 'typed'));
  }
  return h(
    FormDialog,
    { title: 'Download items', verb: 'Download', submit, close },
    selectField('Format', bind('format'), [
      ['csv', 'CSV'],
      ['plain', 'Plain JSON lines'],
      ['typed', 'DynamoDB JSON lines'],
    ]),
    pages &&
      selectField('Items', bind('scope'), [
        ['page', `These ${counted(items.length, 'item')}`],
        ['all', 'All pages of the result'],
      ]),
    values.format === 'csv' &&
      note('Text like a formula or a number gets a leading apostrophe, which an upload removes.'),
  );
}
