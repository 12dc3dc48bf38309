// What the table's observed traffic would cost on AWS.

import { useState } from 'preact/hooks';
import { rangeNamed, readMetrics, resourceDimensions, total } from '../api/metrics.js';
import { store, stored } from '../api/storage.js';
import { DEFAULT_PRICES, monthlyCost, storageCost } from '../data/cost.js';
import { indexesOf } from '../data/schema.js';
import { action, rangeField, textField } from '../ui/controls.js';
import { div } from '../ui/dom.js';
import { duration, number } from '../ui/format.js';
import { binder, useApi, useLoad } from '../ui/hooks.js';
import { card, errorBox, figures, listing, loaded, note } from '../ui/layout.js';

/** @type {[keyof typeof DEFAULT_PRICES, string][]} */
const PRICE_FIELDS = [
  ['readRequests', 'Million read requests'],
  ['writeRequests', 'Million write requests'],
  ['readUnitHour', 'Read unit per hour'],
  ['writeUnitHour', 'Write unit per hour'],
  ['gigabyteMonth', 'GB per month'],
  ['utilizationPercent', 'Peak utilization in %'],
];

const DEFAULT_TEXTS = Object.fromEntries(
  PRICE_FIELDS.map(([name]) => [name, String(DEFAULT_PRICES[name])]),
);
const DOLLARS = new Intl.NumberFormat('en-US', { style: 'currency', currency: 'USD' });

/** @param {Api} api @param {Table} table @param {import('../api/metrics.js').Range} range */
async function readUsage(api, table, range) {
  const indexes = ['', ...(table.GlobalSecondaryIndexes ?? []).map((index) => index.IndexName)];
  const rows = indexes.flatMap((index) =>
    /** @type {const} */ (['Read', 'Write']).map((access) => ({ index, access })),
  );
  const metrics = rows.map(({ index, access }) => ({
    name: `Consumed${access}CapacityUnits`,
    statistic: 'Sum',
    dimensions: resourceDimensions(table.TableName, index),
  }));
  const { times, series } = await readMetrics(api, 'AWS/DynamoDB', metrics, range);
  const seconds = Math.max(60, Date.now() / 1000 - Math.max(times[0], table.CreationDateTime));
  return rows.map((row, i) => {
    const units = total(series[i]);
    const peak = Math.max(...series[i].map(Number)) / range.period;
    return { ...row, units, seconds, peakPerSecond: Math.max(peak, units / seconds) };
  });
}

/** @param {Table} table @param {Awaited<ReturnType<typeof readUsage>>} usage @param {typeof DEFAULT_PRICES} prices */
function estimate(table, usage, prices) {
  const rows = usage.map((row) => ({ ...row, ...monthlyCost(row, row.access, prices) }));
  const size = indexesOf(table).reduce(
    (sum, index) => sum + (index.IndexSizeBytes ?? 0),
    table.TableSizeBytes ?? 0,
  );
  return [
    figures([
      ['On demand, per month', DOLLARS.format(total(rows.map((row) => row.onDemand)))],
      ['Provisioned, per month', DOLLARS.format(total(rows.map((row) => row.provisioned)))],
      ['Plus storage, per month', DOLLARS.format(storageCost(size, prices))],
    ]),
    listing(rows, [
      ['Table or index', (row) => row.index || table.TableName],
      ['Access', (row) => row.access],
      ['Units consumed', (row) => number(row.units), 'number'],
      ['Peak units/s', (row) => number(row.peakPerSecond), 'number'],
      ['Units to provision', (row) => number(row.capacity), 'number'],
      ['On demand', (row) => DOLLARS.format(row.onDemand), 'number'],
      ['Provisioned', (row) => DOLLARS.format(row.provisioned), 'number'],
    ]),
    note(
      `Assumes that the traffic of the last ${duration(usage[0].seconds)} repeats for a month, with fixed capacity for its `,
      'peak. Excludes the free tier, replication, streams, backups and data transfer.',
    ),
  ];
}

/** @param {import('./table.js').Tab} properties */
export function Cost({ table, parameters }) {
  const api = useApi();
  const range = rangeNamed(parameters.get('range'));
  const usage = useLoad(
    () => readUsage(api, table, range),
    [range],
    () => 15_000,
  );
  const [texts, setTexts] = useState(() => ({
    ...DEFAULT_TEXTS,
    ...stored('localStorage', 'prices', DEFAULT_TEXTS),
  }));
  /** @param {typeof texts} changed */
  function set(changed) {
    store('localStorage', 'prices', changed);
    setTexts(changed);
  }
  const prices = { ...DEFAULT_PRICES };
  for (const [name] of PRICE_FIELDS) prices[name] = texts[name].trim() ? Number(texts[name]) : NaN;
  const isValid =
    Object.values(prices).every((price) => Number.isFinite(price) && price >= 0) &&
    prices.utilizationPercent > 0 &&
    prices.utilizationPercent <= 100;
  return [
    div('row', rangeField(parameters)),
    isValid
      ? loaded(usage, (data) => estimate(table, data, prices))
      : errorBox(
          new Error(
            'Prices must be numbers of at least 0, and the utilization above 0 and at most 100.',
          ),
        ),
    card(
      'Prices in US dollars',
      action('Reset', () => set(DEFAULT_TEXTS)),
      div(
        'row fill',
        PRICE_FIELDS.map(([name, title]) =>
          textField(title, binder(texts, set)(name), { inputMode: 'decimal', size: 8 }),
        ),
      ),
      note(
        "The defaults are for us-east-1 and may be out of date; enter those of AWS's price list. This browser remembers them.",
      ),
    ),
  ];
}
