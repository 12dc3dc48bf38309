// Saves queries under a name in this browser, and opens them again.

import { h } from 'preact';
import { useState } from 'preact/hooks';
import { removeAll, store, stored } from '../api/storage.js';
import { action, textField } from './controls.js';
import { Dialog, FormDialog } from './dialog.js';
import { div, span } from './dom.js';
import { number, time } from './format.js';
import { useAction, useDialog } from './hooks.js';
import { empty, errorBox, listing, note } from './layout.js';

const QUERIES_MAX = 100;
const NAME_LENGTH_MAX = 80;
const VALUE_LENGTH_MAX = 32_768;

/** @typedef {{name: string, value: any, time: number}} Saved */
/** @typedef {{scope: string, current: () => unknown, open: (value: any) => void}} Properties */

/**
 * Always reads the storage, since another tab may have changed it.
 *
 * @param {string} scope
 * @returns {Saved[]}
 */
function savedIn(scope) {
  const all = stored('localStorage', `queries.${scope}`, /** @type {Saved[]} */ ([]));
  return Array.isArray(all)
    ? all.filter((query) => typeof query?.name === 'string' && Number.isFinite(query.time))
    : [];
}

/** @param {string} scope @param {string} name */
const others = (scope, name) => savedIn(scope).filter((query) => query.name !== name);

/** @param {string} scope @param {Saved[]} queries */
function write(scope, queries) {
  if (!store('localStorage', `queries.${scope}`, queries.length > 0 ? queries : null))
    throw new Error("The browser's storage is full or disabled.");
}

export const deleteSavedQueries = () => removeAll('localStorage', 'queries.');

/** @param {string} scope @param {string} name @param {unknown} value */
function save(scope, name, value) {
  const kept = others(scope, name);
  if (!name || name.length > NAME_LENGTH_MAX)
    throw new Error(`A name has 1 to ${NAME_LENGTH_MAX} characters.`);
  if (JSON.stringify(value).length > VALUE_LENGTH_MAX)
    throw new Error(`A saved query has at most ${number(VALUE_LENGTH_MAX)} characters.`);
  if (kept.length >= QUERIES_MAX)
    throw new Error(`At most ${QUERIES_MAX} queries can be saved here. Delete one first.`);
  write(scope, [...kept, { name, value, time: Date.now() / 1000 }]);
}

/** @param {Properties & {done: (name: string) => void, close: () => void}} properties */
function SaveDialog({ scope, current, done, close }) {
  const [value, set] = useState('');
  const name = value.trim();
  const exists = savedIn(scope).some((query) => query.name === name);
  function submit() {
    save(scope, name, current());
    done(name);
  }
  return h(
    FormDialog,
    { title: 'Save query', verb: exists ? 'Replace' : 'Save', submit, close },
    textField('Name', { value, set }, { required: true, maxLength: NAME_LENGTH_MAX }),
    exists && div('notice warning', 'A query with this name exists.'),
    note('This browser keeps the query with its values. Signing out deletes all saved queries.'),
  );
}

/** @param {Properties & {close: () => void}} properties */
function ListDialog({ scope, open, close }) {
  const { error, run } = useAction(); // It also renders the list again after a deletion.
  const [doomed, doom] = useState('');
  const queries = savedIn(scope).toSorted((x, y) => x.name.localeCompare(y.name));
  /** @param {Saved} query */
  const choose = ({ value }) =>
    run(() => {
      open(value);
      close();
    });
  /** @param {Saved} query */
  const deleteButton = ({ name }) =>
    doomed === name
      ? action(
          'Really delete',
          () => {
            doom('');
            return run(() => write(scope, others(scope, name)));
          },
          { class: 'link alert' },
        )
      : action('Delete', () => doom(name), { class: 'link', 'aria-label': `Delete ${name}` });
  return h(
    Dialog,
    { title: 'Saved queries', close },
    queries.length === 0
      ? empty('No saved queries', 'Save one with "Save query".')
      : listing(queries, [
          ['Name', (query) => action(query.name, () => choose(query), { class: 'link name' })],
          ['Saved', (query) => span('note', time(query.time)), 'narrow'],
          ['', deleteButton, 'narrow'],
        ]),
    errorBox(error),
    div('row end', action('Close', close)),
  );
}

/** @param {Properties} properties */
function SavedQueries(properties) {
  const { element, open, close } = useDialog();
  const [saved, done] = useState('');
  /** @param {import('preact').VNode<any>} dialog */
  function show(dialog) {
    done('');
    open(dialog);
  }
  return div(
    // The control may be inside a form, which must not see its dialog's submission.
    { class: 'row', onSubmit: (event) => event.stopPropagation() },
    span({ class: 'note', role: 'status' }, saved && `Saved as ${saved}`),
    action('Save query', () => show(h(SaveDialog, { ...properties, done, close }))),
    action('Saved queries', () => show(h(ListDialog, { ...properties, close }))),
    element,
  );
}

/**
 * Buttons that save `current()`, any JSON value, under a name in `scope`, and that pass a saved
 * value to `open`. An error that either function throws is shown.
 *
 * @param {Properties} properties
 */
export const savedQueries = (properties) => h(SavedQueries, properties);
