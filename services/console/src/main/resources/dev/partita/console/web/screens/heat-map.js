// Draws partitions (rows) over time (columns). The colors work on both backgrounds.

import { useEffect, useRef } from 'preact/hooks';
import { canvas, div, span } from '../ui/dom.js';
import { number, timeOfDay } from '../ui/format.js';

const COLUMNS_MIN = 20;
const LABELS_MAX = 24;
const THROTTLE_COLOR = '#e11d48';
const SPLIT_COLOR = '#5b63e6';

/** @typedef {{time: number, partitions: PartitionHeat[]}} Column */

/** @param {PartitionHeat} partition */
export const throttles = (partition) =>
  Object.values(partition.Throttled).reduce((sum, count) => sum + count, 0);

/** @param {PartitionHeat} partition */
export const hashLabel = (partition) => partition.FirstHash.slice(0, 6);

/**
 * The first row of each partition. Rows are today's partitions, so one that has split since then
 * covers several. Partitions that divide an item collection have the same first hash.
 *
 * @param {PartitionHeat[]} partitions
 * @param {PartitionHeat[]} rows
 */
function firstRows(partitions, rows) {
  let row = 0;
  return partitions.map(({ FirstHash }) => {
    while (row < rows.length - 1 && rows[row].FirstHash < FirstHash) row++;
    return row++;
  });
}

/**
 * @param {HTMLCanvasElement} element
 * @param {Column[]} columns
 * @param {(partition: PartitionHeat) => number} share of the scale, 0 to 1
 * @param {number} selected
 */
function draw(element, columns, share, selected) {
  const context = element.getContext('2d');
  if (!context) return;
  const scale = devicePixelRatio;
  element.width = element.clientWidth * scale;
  element.height = element.clientHeight * scale;
  const rows = columns[columns.length - 1].partitions;
  const count = Math.max(COLUMNS_MIN, columns.length);
  const [width, height] = [element.width / count, element.height / rows.length];
  const gap = Math.min(width, height) > 8 * scale ? 2 * scale : 0;
  context.fillStyle = '#8881';
  context.fillRect(0, 0, (count - columns.length) * width - gap, element.height - gap);
  columns.forEach(({ partitions }, i) => {
    const x = Math.round((count - columns.length + i) * width);
    const w = Math.round((count - columns.length + i + 1) * width) - x - gap;
    const starts = firstRows(partitions, rows);
    const before = firstRows(columns[Math.max(0, i - 1)].partitions, rows);
    partitions.forEach((partition, p) => {
      const y = Math.round(starts[p] * height);
      const cellHeight = Math.max(1, Math.round((starts[p + 1] ?? rows.length) * height) - y - gap);
      const level = share(partition);
      context.fillStyle =
        level > 0
          ? `hsl(${48 - 26 * level} 96% ${58 - 6 * level}% / ${0.22 + 0.78 * level})`
          : '#8882';
      context.fillRect(x, y, w, cellHeight);
      if (throttles(partition) > 0) {
        const bar = Math.max(1, Math.min(7 * scale, cellHeight / 3));
        context.fillStyle = THROTTLE_COLOR;
        context.fillRect(x, y + cellHeight - bar, w, bar);
      }
      if (!before.includes(starts[p])) {
        context.fillStyle = SPLIT_COLOR;
        context.fillRect(x - gap, y - height, 4 * scale, height + cellHeight);
      }
    });
    if (i === selected) {
      context.strokeStyle = '#7d8596';
      context.lineWidth = 2 * scale;
      context.strokeRect(x, scale, w, element.height - gap - scale);
    }
  });
}

/**
 * @param {object} properties
 * @param {Column[]} properties.columns oldest first; at least one
 * @param {(partition: PartitionHeat) => number} properties.units
 * @param {number} properties.selected a column; -1 for none
 * @param {(column: number) => void} properties.select
 */
export function HeatMap({ columns, units, selected, select }) {
  const ref = useRef(/** @type {HTMLCanvasElement | null} */ (null));
  const peak = Math.max(1, ...columns.map(({ partitions }) => Math.max(...partitions.map(units))));
  useEffect(() => {
    if (ref.current) draw(ref.current, columns, (partition) => units(partition) / peak, selected);
  });
  const last = columns[columns.length - 1];
  const count = Math.max(COLUMNS_MIN, columns.length);
  /** @param {MouseEvent} event */
  function onClick(event) {
    const column =
      Math.floor((event.offsetX / (ref.current?.clientWidth ?? 1)) * count) -
      count +
      columns.length;
    if (column >= 0 && column < columns.length) select(column);
  }
  const step = Math.ceil(last.partitions.length / LABELS_MAX);
  const height = Math.min(480, Math.max(160, last.partitions.length * 30));
  const label = `Heat map of ${last.partitions.length} partitions; the table below has the figures`;
  return div(
    'heat-map',
    div(
      'hashes',
      last.partitions.map((partition, row) => div('', row % step === 0 && hashLabel(partition))),
    ),
    canvas({ ref, onClick, role: 'img', 'aria-label': label, style: { height: `${height}px` } }),
    div(
      'row between note',
      span('', timeOfDay(columns[0].time - (count - columns.length))),
      div(
        'row legend',
        span('', '0', span('ramp'), `${number(peak)} units/s`),
        span('', span('mark throttle'), 'throttled'),
        span('', span('mark split'), 'split'),
      ),
      span('', timeOfDay(last.time)),
    ),
  );
}
