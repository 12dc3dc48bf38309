// The dialog that creates or changes an item, as plain or typed JSON.

import { h } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { createItem, updateItem } from '../data/edit.js';
import { keyNames, keyOf, keyType } from '../data/schema.js';
import { itemText, parseItem } from '../data/values.js';
import { action, segments, submitOnControlEnter, submitting } from '../ui/controls.js';
import { Dialog } from '../ui/dialog.js';
import { button, code, div, form, textarea } from '../ui/dom.js';
import { useAction, useApi, useLoad } from '../ui/hooks.js';
import { errorBox, loaded, note } from '../ui/layout.js';

/** @param {Table} table @returns {Item} */
const template = (table) =>
  Object.fromEntries(
    keyNames(table).map((name) => {
      const type = keyType(table, name);
      return [name, /** @type {Value} */ ({ [type]: type === 'N' ? '0' : '' })];
    }),
  );

const PLAIN_SYNTAX = ['{"$SS": ["a"]}', '{"$NS": [1]}', '{"$B": "AQ=="}', '{"$BS": ["AQ=="]}'];

/**
 * @param {object} properties
 * @param {Table} properties.table
 * @param {Item | null} properties.before null for a new item
 * @param {() => void} properties.saved
 * @param {() => void} properties.reload
 * @param {() => void} properties.close
 */
function Editor({ table, before, saved, reload, close }) {
  const api = useApi();
  const keys = keyNames(table);
  const [{ text, typed }, set] = useState(() => ({
    text: itemText(before ?? template(table), false, keys),
    typed: false,
  }));
  const { busy, error, run } = useAction();
  const ref = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  useLayoutEffect(() => {
    ref.current?.setSelectionRange(0, 0);
    ref.current?.focus();
  }, []);
  /** @param {Item | null} original */
  const save = (original) =>
    run(async () => {
      const item = parseItem(text, typed);
      await (original ? updateItem(api, table, original, item) : createItem(api, table, item));
      saved();
      close();
    });
  /** @param {string} format */
  const convert = (format) =>
    run(() =>
      set({
        text: itemText(parseItem(text, typed), format === 'typed', keys),
        typed: format === 'typed',
      }),
    );
  const isEdited = text !== useRef(text).current;
  /** Escape would close the dialog and lose the edits. @param {KeyboardEvent} event */
  function onKeyDown(event) {
    if (event.key === 'Escape' && isEdited) event.preventDefault();
  }
  return form(
    { class: 'stack', onSubmit: submitting(() => save(before)), onKeyDown },
    div(
      'row',
      segments('Format', { value: typed ? 'typed' : 'plain', set: convert }, [
        ['plain', 'Plain JSON'],
        ['typed', 'DynamoDB JSON'],
      ]),
    ),
    textarea({
      ref,
      'aria-label': 'Item',
      rows: 18,
      spellcheck: false,
      value: text,
      onInput: (event) => set({ text: event.currentTarget.value, typed }),
      onKeyDown: submitOnControlEnter,
    }),
    !typed &&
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

/** @param {{table: Table, item?: Item, saved: () => void, close: () => void}} properties */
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
