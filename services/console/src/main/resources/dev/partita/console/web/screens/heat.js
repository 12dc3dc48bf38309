// The load on partitions. The server measures one second per request; the page keeps the history.

import { h } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { sourceOptions } from '../data/schema.js';
import { action, parameter, segments } from '../ui/controls.js';
import { div, input, span } from '../ui/dom.js';
import { bytes, counted, number, shortened, time, timeOfDay } from '../ui/format.js';
import { useApi, useLoad } from '../ui/hooks.js';
import { card, figures, listing, loaded, note } from '../ui/layout.js';
import { HeatMap, hashLabel, throttles } from './heat-map.js';

const SAMPLES_MAX = 180;
const PARTITION_ROWS_MAX = 20;

/** @typedef {{time: number, heat: TableHeat}} Sample */

/** @param {TableHeat} heat @param {string} index @returns {ResourceHeat | undefined} */
const resourceOf = (heat, index) =>
  index ? heat.GlobalIndexes.find((i) => i.IndexName === index) : heat;

/** @param {PartitionHeat} partition */
const allUnits = (partition) => partition.ReadUnits + partition.WriteUnits;

/** @param {PartitionHeat[]} partitions */
const partitionListing = (partitions) =>
  listing(partitions.toSorted((x, y) => allUnits(y) - allUnits(x)).slice(0, PARTITION_ROWS_MAX), [
    ['First hash', (p) => span('value', hashLabel(p))],
    ['Items', (p) => number(p.Items), 'number'],
    ['Size', (p) => bytes(p.ItemBytes), 'number'],
    ['Writes/s', (p) => number(p.WriteUnits), 'number'],
    ['Reads/s', (p) => number(p.ReadUnits), 'number'],
    [
      'Throttled/s',
      (p) =>
        span(
          { class: throttles(p) > 0 ? 'alert' : '', title: Object.keys(p.Throttled).join(', ') },
          number(throttles(p)),
        ),
      'number',
    ],
    [
      'Hottest keys (units/s)',
      (p) =>
        div(
          'row',
          p.HottestKeys.map((key) =>
            span('', span('value', shortened(key.Key, 60)), ' ', span('note', number(key.Units))),
          ),
        ),
    ],
  ]);

/** @param {{samples: Sample[], index: string, access: string}} properties */
function History({ samples, index, access }) {
  const [pinned, pin] = useState(/** @type {number | null} */ (null));
  const columns = samples.flatMap((sample) => {
    const resource = resourceOf(sample.heat, index);
    return resource ? [{ ...sample, resource, partitions: resource.Partitions }] : [];
  });
  if (columns.length === 0) return note(`The table has no global index ${index}.`);
  const selected = columns.findIndex((column) => column.time === pinned);
  const shown = columns[selected] ?? columns[columns.length - 1];
  const { heat, resource, partitions } = shown;
  const split = resource.Splits.at(-1);
  /** @param {number} column */
  const select = (column) => pin(columns[column].time);
  /** @param {PartitionHeat} p */
  const units = (p) =>
    (access === 'reads' ? 0 : p.WriteUnits) + (access === 'writes' ? 0 : p.ReadUnits);
  return [
    figures([
      ['Write units/s', number(resource.WriteUnits)],
      ['Read units/s', number(resource.ReadUnits)],
      [
        heat.Capacity === 'enforced' ? 'Throttled/s' : 'AWS would throttle/s',
        number(partitions.reduce((sum, p) => sum + throttles(p), 0)),
      ],
      ['Partitions', number(partitions.length)],
    ]),
    card(
      'Partitions over time',
      [
        input({
          type: 'range',
          'aria-label': 'Time',
          max: columns.length - 1,
          value: columns.indexOf(shown),
          onInput: (event) => select(Number(event.currentTarget.value)),
        }),
        action('Live', () => pin(null), { 'aria-pressed': selected < 0 }),
      ],
      h(HeatMap, { columns, units, selected, select }),
    ),
    heat.Advice.map((advice) => div('notice warning', shortened(advice, 600))),
    heat.SilentNodes && div('notice bad', `No figures from ${heat.SilentNodes.join(', ')}`),
    partitionListing(partitions),
    note(
      `Busiest partitions at ${timeOfDay(shown.time)}. A partition serves up to ${number(heat.PartitionWriteUnitsMax)} write`,
      ` and ${number(heat.PartitionReadUnitsMax)} read units per second.`,
      split &&
        ` Last split: ${time(Date.parse(split.Time) / 1000)}, to ${counted(split.Partitions, 'partition')}.`,
    ),
  ];
}

/** @param {import('./table.js').Tab} properties */
export function Heat({ table, parameters }) {
  const api = useApi();
  const history = useRef(/** @type {Sample[]} */ ([]));
  const samples = useLoad(
    async () => {
      const heat = await api.admin('heat', { TableName: table.TableName });
      history.current = [...history.current, { time: Date.now() / 1000, heat }].slice(-SAMPLES_MAX);
      return history.current;
    },
    [],
    () => 0,
  );
  const [index, access] = [parameter(parameters, 'index'), parameter(parameters, 'access')];
  return [
    div(
      'row',
      table.GlobalSecondaryIndexes &&
        segments('Table or index', index, sourceOptions(table.GlobalSecondaryIndexes)),
      segments('Access', access, [
        ['', 'Reads and writes'],
        ['writes', 'Writes'],
        ['reads', 'Reads'],
      ]),
    ),
    loaded(samples, (data) =>
      h(History, { samples: data, index: index.value, access: access.value }),
    ),
  ];
}
