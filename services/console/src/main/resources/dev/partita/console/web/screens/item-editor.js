// The dialog that creates or changes an item, as a form or as plain or typed JSON.

import { h } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { store, stored } from '../api/storage.js';
import { draftOf, itemOf } from '../data/draft.js';
import { createItem, updateItem } from '../data/edit.js';
import { keyNames, keyOf, keyType } from '../data/schema.js';
import { itemText, recognizeItem, sameValue } from '../data/values.js';
import { action, segments, submitting } from '../ui/controls.js';
import { Dialog } from '../ui/dialog.js';
import { button, code, div, form, span } from '../ui/dom.js';
import { asError, useAction, useApi, useLoad } from '../ui/hooks.js';
import { JsonEditor } from '../ui/json-editor.js';
import { errorBox, loaded, note } from '../ui/layout.js';
import { useTimeToLive } from '../ui/time-to-live.js';
import { useUnsaved } from '../ui/unsaved.js';
import { MemberFields } from '../ui/value-form.js';

/** @type {[string, string][]} */
const VIEWS = [
  ['form', 'Form'],
  ['plain', 'Plain JSON'],
  ['typed', 'DynamoDB JSON'],
];

/** @param {Table} table @returns {Item} */
const template = (table) =>
  Object.fromEntries(
    keyNames(table).map((name) => {
      const type = keyType(table, name);
      return [name, /** @type {Value} */ ({ [type]: type === 'N' ? '0' : '' })];
    }),
  );

const PLAIN_SYNTAX = ['{"$SS": ["a"]}', '{"$NS": [1]}', '{"$B": "AQ=="}', '{"$BS": ["AQ=="]}'];

/** @typedef {{draft: import('../data/draft.js').Draft} | {text: string}} Input */

/** @param {Item} item @param {string} view @param {string[]} keys @returns {Input} */
const inputOf = (item, view, keys) =>
  view === 'form'
    ? { draft: draftOf({ M: item }, '', keys) }
    : { text: itemText(item, view === 'typed', keys) };

/**
 * Returns the item and the view that its input belongs in, or why the input is no item.
 *
 * @param {Input} input @param {string} view @param {string[]} keys
 * @returns {{item: Item, format: string} | Error}
 */
function interpret(input, view, keys) {
  try {
    if ('draft' in input) return { item: itemOf(input.draft), format: view };
    const { item, typed } = recognizeItem(input.text, keys[0], view === 'typed');
    return { item, format: typed ? 'typed' : 'plain' };
  } catch (thrown) {
    return asError(thrown);
  }
}

/** @param {ReturnType<typeof interpret>} content @param {string} view */
function remark(content, view) {
  if (content instanceof Error) return content.message;
  return content.format !== view && `Recognized as ${new Map(VIEWS).get(content.format)}`;
}

/** @param {KeyboardEvent} event */
function saveOnControlEnter(event) {
  if (event.key !== 'Enter') return;
  const isSave = event.ctrlKey || event.metaKey;
  // Enter in a name would save a half-written item.
  if (isSave || event.target instanceof HTMLInputElement) event.preventDefault();
  if (isSave) /** @type {HTMLFormElement} */ (event.currentTarget).requestSubmit();
}

/**
 * @param {object} properties
 * @param {Table} properties.table
 * @param {Item | null} properties.before null for a new item
 * @param {(item: Item) => void} properties.saved
 * @param {() => void} properties.reload
 * @param {() => void} properties.close
 */
function Editor({ table, before, saved, reload, close }) {
  const api = useApi();
  const keys = keyNames(table);
  const original = before ?? template(table);
  const timeToLive = useTimeToLive(table).data;
  const [state, setState] = useState(() => {
    const preferred = stored('localStorage', 'item-view', 'plain');
    const view = new Map(VIEWS).has(preferred) ? preferred : 'plain';
    return { view, input: inputOf(original, view, keys), conversions: 0 };
  });
  const { view, input, conversions } = state;
  const content = useMemo(() => interpret(input, view, keys), [input]);
  const isEdited = content instanceof Error || !sameValue({ M: content.item }, { M: original });
  const finish = useUnsaved(isEdited, close);
  const { busy, error, run } = useAction();
  const ref = useRef(/** @type {HTMLFormElement | null} */ (null));
  // The JSON editor takes the focus itself, when it has loaded.
  useLayoutEffect(() => ref.current?.querySelector('textarea')?.focus(), []);
  function current() {
    if (content instanceof Error) throw content;
    return content.item;
  }
  /** @param {Item | null} replaced */
  const save = (replaced) =>
    run(async () => {
      const item = current();
      await (replaced ? updateItem(api, table, replaced, item) : createItem(api, table, item));
      saved(item);
      finish();
    });
  /** @param {string} to */
  const convert = (to) =>
    run(() => {
      setState({ view: to, input: inputOf(current(), to, keys), conversions: conversions + 1 });
      store('localStorage', 'item-view', to);
    });
  /** @param {Input} changed */
  const edit = (changed) => setState({ ...state, input: changed });
  return form(
    {
      ref,
      class: 'stack',
      onSubmit: submitting(() => save(before)),
      onKeyDown: saveOnControlEnter,
    },
    div(
      'row editor-bar',
      segments('View', { value: view, set: convert }, VIEWS),
      span('note', content !== error && remark(content, view)),
    ),
    'draft' in input
      ? div(
          { key: conversions, class: 'editor-pane item-form' },
          h(MemberFields, {
            draft: input.draft,
            set: (draft) => edit({ draft }),
            path: '',
            depth: 1,
            keys,
            timeToLive,
          }),
        )
      : h(JsonEditor, {
          key: conversions,
          name: 'Item',
          initial: input.text,
          changed: (text) => edit({ text }),
          autofocus: conversions === 0,
        }),
    view === 'plain' &&
      note(
        'Sets and binary values:',
        PLAIN_SYNTAX.map((example) => [' ', code('', example)]),
      ),
    errorBox(error),
    div(
      'row end',
      action('Cancel', close),
      before && action(isEdited ? 'Discard edits and reload' : 'Reload', reload),
      before && action('Save as new item', () => save(null)),
      button({ class: 'primary', 'aria-busy': busy }, 'Save'),
    ),
  );
}

/** @param {{table: Table, item?: Item, saved: (item: Item) => void, close: () => void}} properties */
export function ItemEditor({ table, item, saved, close }) {
  const api = useApi();
  const [reloads, setReloads] = useState(0);
  // A listed item may be stale, or an index's projection of it.
  const current = useLoad(async () => {
    if (!item) return null;
    const request = { TableName: table.TableName, Key: keyOf(table, item), ConsistentRead: true };
    const { Item } = await api.call('GetItem', request);
    if (!Item) throw new Error('The item no longer exists.');
    return Item;
  }, [reloads]);
  return h(
    Dialog,
    { title: item ? 'Edit item' : 'Create item', close, wide: true },
    loaded(current, (before) =>
      h(Editor, { table, before, saved, close, reload: () => setReloads(reloads + 1) }),
    ),
    current.data === undefined && div('row end', action('Cancel', close)),
  );
}
