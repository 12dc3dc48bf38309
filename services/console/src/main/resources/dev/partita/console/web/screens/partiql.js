// Runs PartiQL statements. They never come from the address, so a link cannot change data.

import { h } from 'preact';
import { useState } from 'preact/hooks';
import { store, stored } from '../api/storage.js';
import { itemText } from '../data/values.js';
import { action, submitOnControlEnter, submitting } from '../ui/controls.js';
import { Confirmation } from '../ui/dialog.js';
import { button, div, form, li, span, textarea, ul } from '../ui/dom.js';
import { shortened } from '../ui/format.js';
import { useAction, useApi, useDialog } from '../ui/hooks.js';
import { itemGrid } from '../ui/item-grid.js';
import { card, empty, errorBox, heading, note } from '../ui/layout.js';
import { DownloadDialog, ResultBar, TextDialog } from '../ui/result-actions.js';

const HISTORY_MAX = 50;
const PAGE_SIZE = 100;
const STATEMENT_LENGTH_MAX = 8192;

/** The first keyword, after comments. @param {string} statement */
const verbOf = (statement) =>
  statement
    .replace(/\/\*.*?\*\/|--[^\n]*/gs, ' ')
    .match(/[a-z]+/i)?.[0]
    .toUpperCase();

/** The history of a signed-in user ends with the tab. @param {Api} api */
function useHistory(api) {
  const area = api.credentials ? 'sessionStorage' : 'localStorage';
  const [statements, setStatements] = useState(() =>
    stored(area, 'history', /** @type {string[]} */ ([])),
  );
  /** @param {string[]} changed */
  function set(changed) {
    store(area, 'history', changed);
    setStatements(changed);
  }
  /** @param {string} statement */
  const add = (statement) => set([...new Set([statement, ...statements])].slice(0, HISTORY_MAX));
  return { statements, add, clear: () => set([]) };
}

/** @typedef {{Statement: string, NextToken?: string, Limit?: number, ReturnConsumedCapacity: string}} Execution */

/** @param {{request: Execution, page: Page, next: () => void}} properties */
function Result({ request, page, next }) {
  const { element, open, close } = useDialog();
  const items = page.Items ?? [];
  const isSelect = verbOf(request.Statement) === 'SELECT';
  return [
    h(
      ResultBar,
      { sent: { operation: 'ExecuteStatement', request }, page, isWrite: !isSelect },
      page.NextToken && action('Next page', next),
      items.length > 0 &&
        action('Download', () =>
          open(h(DownloadDialog, { name: 'result', items, keys: [], close })),
        ),
    ),
    items.length > 0
      ? itemGrid(items, [], {
          verb: 'View',
          open: (item) =>
            open(h(TextDialog, { title: 'Item', text: itemText(item, false, []), close })),
        })
      : isSelect &&
        empty(
          'No items',
          page.NextToken ? 'More items remain: continue with the next page.' : 'Nothing matches.',
        ),
    isSelect && note('PartiQL does not report how many items a statement read.'),
    element,
  ];
}

export function PartiQl() {
  const api = useApi();
  const history = useHistory(api);
  const [text, setText] = useState('');
  const [result, setResult] = useState(
    /** @type {{request: Execution, page: Page} | null} */ (null),
  );
  const { busy, error, run } = useAction();
  const { element, open, close } = useDialog();
  /** @param {Execution} request */
  async function execute(request) {
    setResult(null);
    setResult({ request, page: await api.call('ExecuteStatement', request) });
  }
  function submit() {
    const Statement = text.trim();
    const verb = verbOf(Statement);
    const start = () =>
      run(() => {
        if (Statement.length > STATEMENT_LENGTH_MAX)
          throw new Error('A statement has at most 8,192 characters.');
        history.add(Statement);
        return execute({
          Statement,
          Limit: verb === 'SELECT' ? PAGE_SIZE : undefined,
          ReturnConsumedCapacity: 'TOTAL',
        });
      });
    if (verb !== 'DELETE') return start();
    const question = { title: 'Run this DELETE?', text: shortened(Statement, 500), verb: 'Delete' };
    return open(h(Confirmation, { ...question, submit: start, close }));
  }
  return [
    heading('PartiQL'),
    form(
      { class: 'card', onSubmit: submitting(submit) },
      textarea({
        'aria-label': 'Statement',
        rows: 5,
        required: true,
        spellcheck: false,
        placeholder: `SELECT * FROM "shop" WHERE pk = 'CUSTOMER#ada'`,
        value: text,
        onInput: (event) => setText(event.currentTarget.value),
        onKeyDown: submitOnControlEnter,
      }),
      div(
        'row',
        button({ class: 'primary', 'aria-busy': busy }, 'Run'),
        span('note', 'Ctrl+Enter'),
      ),
    ),
    errorBox(error),
    result &&
      h(Result, {
        ...result,
        next: () => run(() => execute({ ...result.request, NextToken: result.page.NextToken })),
      }),
    card(
      'History',
      history.statements.length > 0 && action('Clear', history.clear),
      history.statements.length === 0
        ? note('Statements that you run appear here.')
        : ul(
            'history',
            history.statements.map((statement) =>
              li(
                '',
                action(shortened(statement, 200), () => setText(statement), {
                  class: 'link value',
                }),
              ),
            ),
          ),
    ),
    element,
  ];
}
