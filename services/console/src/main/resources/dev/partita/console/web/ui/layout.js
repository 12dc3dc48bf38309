// Building blocks of screens, and their loading, empty and error states.

import { ApiError } from '../api/client.js';
import { action } from './controls.js';
import { dd, div, dl, dt, h1, h2, header, p, section, span, strong } from './dom.js';
import { tableElement, tbody, td, th, thead, tr } from './dom.js';
import { words } from './format.js';

/** @param {Children} title @param {Children[]} actions */
export const heading = (title, ...actions) =>
  header('heading', h1('', title), div('row', ...actions));

/** @param {string} title @param {Children} actions @param {Children[]} content */
export const card = (title, actions, ...content) =>
  section('card', header('', h2('', title), div('row', actions)), ...content);

/** @param {string} title @param {Children[]} text */
export const empty = (title, ...text) => div('empty', strong('', title), p('', ...text));

/** @param {Children[]} text */
export const note = (...text) => p('note', ...text);

/** @param {Error | undefined} error @param {() => void} [retry] */
export const errorBox = (error, retry) =>
  error &&
  div(
    { class: 'notice bad', role: 'alert' },
    span(
      '',
      error instanceof ApiError && error.type && strong('', `${error.type}: `),
      error.message,
    ),
    retry && action('Retry', retry),
  );

/**
 * Shows a loading indicator, an error or the data. After a failed refresh it shows both of the last.
 *
 * @template T
 * @param {import('./hooks.js').Loading<T>} loading
 * @param {(data: T) => Children} render
 */
export const loaded = ({ data, error, reload }, render) =>
  div(
    'stack',
    errorBox(error, reload),
    data === undefined
      ? !error && div({ class: 'loading', role: 'status' }, 'Loading…')
      : render(data),
  );

const GOOD = /^(ACTIVE|AVAILABLE|ENABLED|OK|HEALTHY|STREAMING|CONNECTED|INSERT|LEADER|MEMBER)$/i;
const BAD = /^(ALARM|UNAVAILABLE|DISCONNECTED|REMOVE|DOWN|FENCED|.*FAIL.*)$/i;
const NEUTRAL = /^(DISABLED|BALANCED|FOLLOWER|INSUFFICIENT_DATA)$/i;

/** A state, colored by its meaning. @param {string} state */
export function badge(state) {
  const tone = [GOOD, BAD, NEUTRAL].findIndex((states) => states.test(state));
  return span(
    `badge ${['good', 'bad', ''][tone] ?? 'warning'}`,
    state === 'OK' ? state : words(state),
  );
}

/** @param {[string, Children][]} entries */
export const facts = (entries) =>
  dl(
    'facts',
    entries.map(([name, value]) => div({ key: name }, dt('', name), dd('', value))),
  );

/** Large figures in a row. @param {[string, Children][]} entries */
export const figures = (entries) =>
  dl(
    'figures',
    entries.map(([name, value]) => div({ key: name }, dt('', name), dd('', value))),
  );

/**
 * @template T
 * @typedef {[title: string, cell: (row: T) => Children, cssClass?: string]} Column
 */

/**
 * @template T
 * @param {T[]} rows
 * @param {Column<NoInfer<T>>[]} columns
 */
export const listing = (rows, columns) =>
  div(
    'scroll',
    tableElement(
      '',
      thead(
        '',
        tr(
          '',
          columns.map(([title, , style]) => th({ class: style, scope: 'col' }, title)),
        ),
      ),
      tbody(
        '',
        rows.map((row) =>
          tr(
            '',
            columns.map(([, cell, style]) => td(style ?? '', cell(row))),
          ),
        ),
      ),
    ),
  );
