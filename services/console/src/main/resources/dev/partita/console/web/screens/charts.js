// Charts of a table's capacity, throttling and latency.

import { h } from 'preact';
import { rangeNamed, readMetrics, resourceDimensions } from '../api/metrics.js';
import { sourceOptions } from '../data/schema.js';
import { Chart } from '../ui/chart.js';
import { parameter, rangeField, selectField } from '../ui/controls.js';
import { div } from '../ui/dom.js';
import { useApi, useLoad } from '../ui/hooks.js';
import { card, empty, loaded, note } from '../ui/layout.js';

const OPERATIONS = [
  'GetItem',
  'PutItem',
  'UpdateItem',
  'DeleteItem',
  'Query',
  'Scan',
  'BatchGetItem',
  'BatchWriteItem',
  'TransactGetItems',
  'TransactWriteItems',
  'ExecuteStatement',
  'BatchExecuteStatement',
  'ExecuteTransaction',
];

/** @typedef {import('../api/metrics.js').Series} Series */

/** @param {Series} series */
const hasData = (series) => series.some((value) => value !== null);

/**
 * @param {Api} api @param {string} TableName @param {string} index @param {string} latency a statistic
 * @param {import('../api/metrics.js').Range} range
 */
async function readCharts(api, TableName, index, latency, range) {
  const dimensions = resourceDimensions(TableName, index);
  const metrics = [
    ...['Read', 'Write'].flatMap((access) => [
      { name: `Consumed${access}CapacityUnits`, statistic: 'Sum', dimensions },
      { name: `Provisioned${access}CapacityUnits`, statistic: 'Average', dimensions },
      { name: `${access}ThrottleEvents`, statistic: 'Sum', dimensions },
    ]),
    ...OPERATIONS.map((Operation) => ({
      name: 'SuccessfulRequestLatency',
      statistic: latency,
      dimensions: { TableName, Operation },
    })),
  ];
  const { times, series } = await readMetrics(api, 'AWS/DynamoDB', metrics, range);
  const [reads, readLimit, readThrottles, writes, writeLimit, writeThrottles, ...latencies] =
    series;
  /** @param {Series} sums */
  const perSecond = (sums) => sums.map((sum) => (sum ?? 0) / range.period);
  /** @param {Series} consumed @param {Series} provisioned */
  const capacity = (consumed, provisioned) => [
    { label: 'Consumed', values: perSecond(consumed) },
    ...(provisioned.some(Boolean)
      ? [{ label: 'Provisioned', values: provisioned, dashed: true }]
      : []),
  ];
  const throttles = [
    { label: 'Reads', values: perSecond(readThrottles) },
    { label: 'Writes', values: perSecond(writeThrottles) },
  ];
  const operations = latencies.map((values, i) => ({ label: OPERATIONS[i], values }));
  return [
    { title: 'Read units per second', times, lines: capacity(reads, readLimit) },
    { title: 'Write units per second', times, lines: capacity(writes, writeLimit) },
    { title: 'Throttle events per second', times, lines: throttles },
    {
      title: `Latency of the table in ms (${latency})`,
      times,
      lines: operations.filter(({ values }) => hasData(values)),
    },
  ];
}

/** @param {import('./table.js').Tab} properties */
export function Charts({ table, parameters }) {
  const api = useApi();
  const range = rangeNamed(parameters.get('range'));
  const [index, latency] = [
    parameter(parameters, 'index'),
    parameter(parameters, 'latency', 'p99'),
  ];
  const charts = useLoad(
    () => readCharts(api, table.TableName, index.value, latency.value, range),
    [range, index.value, latency.value],
    () => 15_000,
  );
  return [
    div(
      'row',
      rangeField(parameters),
      table.GlobalSecondaryIndexes &&
        selectField('Table or index', index, sourceOptions(table.GlobalSecondaryIndexes)),
      selectField('Latency', latency, ['p50', 'p99', 'Average', 'Maximum']),
    ),
    loaded(charts, (data) =>
      div(
        'columns',
        data.map((chart) =>
          card(
            chart.title,
            null,
            chart.lines.length > 0
              ? h(Chart, chart)
              : empty('No requests', 'None succeeded in this time range.'),
          ),
        ),
      ),
    ),
    note(
      'The last point covers an unfinished period. Unless capacity is enforced, throttle events are those that AWS would have had.',
    ),
  ];
}
