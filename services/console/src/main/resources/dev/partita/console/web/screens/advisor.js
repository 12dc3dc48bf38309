// Access patterns with their cost, and advice on the data model.

import { parameter, selectField } from '../ui/controls.js';
import { code, details, div, p, span, strong, summary } from '../ui/dom.js';
import { counted, number, words } from '../ui/format.js';
import { useApi, useLoad } from '../ui/hooks.js';
import { card, empty, heading, listing, note } from '../ui/layout.js';
import { inspected, resource, useClearing, warning } from './inspector.js';

const SHOWN_MAX = 200;
const DOLLARS = new Intl.NumberFormat('en-US', { style: 'currency', currency: 'USD' });

/**
 * @typedef {import('./inspector.js').Shape & {Requests: number, CacheHits: number,
 *   Errors: Record<string, number>, UnitsPerRequest: number, P50Milliseconds: number,
 *   P99Milliseconds: number, MonthlyDollars: number}} AccessPattern
 * @typedef {{Rule: string, Subject: string}} Finding
 * @typedef {{SilentNodes: string[], Untracked: number, Patterns: AccessPattern[],
 *   Advice: (Finding & {Evidence: string, Change: string})[],
 *   Undecided: (Finding & {Reason: string})[]}} AdviceReport
 */

/** @param {unknown[]} rows */
const rest = (rows) =>
  rows.length > SHOWN_MAX &&
  note(`${number(rows.length - SHOWN_MAX)} more are in `, code('', 'partita advise --json'), '.');

/** @param {Finding} finding */
const rule = (finding) => words(finding.Rule.replaceAll('-', ' '));

/** @param {AdviceReport} report */
const advice = ({ Advice, Undecided }) =>
  card(
    'Advice',
    null,
    Advice.length === 0
      ? note('No advice for this traffic.')
      : listing(Advice.slice(0, SHOWN_MAX), [
          ['Rule', (each) => span('badge warning', rule(each)), 'narrow'],
          [
            'Finding',
            (each) => [
              code('', each.Subject),
              p('', each.Evidence),
              p('', strong('', each.Change)),
            ],
            'wrapping',
          ],
        ]),
    rest(Advice),
    Undecided.length > 0 &&
      details(
        '',
        summary('', `Too little traffic for ${counted(Undecided.length, 'check')}`),
        listing(Undecided.slice(0, SHOWN_MAX), [
          ['Rule', rule, 'narrow'],
          ['Subject', (each) => code('', each.Subject), 'wrapping'],
          ['Seen', (each) => each.Reason],
        ]),
        rest(Undecided),
      ),
  );

/** @param {AccessPattern} pattern */
const remarks = ({ CacheHits, Errors }) =>
  [
    CacheHits > 0 && `${number(CacheHits)} from the cache`,
    ...Object.entries(Errors).map(([type, count]) => `${number(count)} ${type}`),
  ]
    .filter(Boolean)
    .join(', ');

/** @param {AccessPattern[]} rows */
const patterns = (rows) =>
  card(
    'Access patterns',
    null,
    listing(rows.slice(0, SHOWN_MAX), [
      [
        'Pattern',
        (each) => [
          div('', strong('', each.Operation), ' ', resource(each)),
          each.Pattern && code('', each.Pattern),
          div('note', remarks(each)),
        ],
        'wrapping',
      ],
      ['Requests', (each) => number(each.Requests), 'number'],
      ['Units each', (each) => number(each.UnitsPerRequest), 'number'],
      ['p50, ms', (each) => number(each.P50Milliseconds), 'number'],
      ['p99, ms', (each) => number(each.P99Milliseconds), 'number'],
      ['A month', (each) => DOLLARS.format(each.MonthlyDollars), 'number'],
    ]),
    rest(rows),
    note('Costs are on demand, at the prices of us-east-1.'),
  );

/** @param {import('../ui/route.js').Route} route */
export function Advisor({ parameters }) {
  const api = useApi();
  const rate = parameter(parameters, 'rate', '1');
  const report = useLoad(
    () => api.admin('advice', { Rate: rate.value }),
    [rate.value],
    () => 5000,
  );
  const clearing = useClearing(report.reload);
  const rates = [...new Set(['0.1', '1', '10', '100', '1000', '10000', rate.value])];
  return [
    heading('Advisor', selectField('Requests a second of each', rate, rates), clearing.button),
    clearing.error,
    inspected(report, (data) => [
      data.Untracked > 0 &&
        warning('Some patterns found no room and are missing. Clear to restart.'),
      data.Patterns.length === 0
        ? empty('No requests yet', 'Run your application or its tests against this server.')
        : [advice(data), patterns(data.Patterns)],
    ]),
  ];
}
