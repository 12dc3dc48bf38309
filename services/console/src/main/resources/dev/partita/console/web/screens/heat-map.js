// Draws partitions (rows) over time (columns). The colors work on both backgrounds.

import { useEffect, useRef } from 'preact/hooks';
import { throttles } from '../api/heat.js';
import { canvas, div, span } from '../ui/dom.js';
import { number, timeOfDay } from '../ui/format.js';

export { throttles };

const LABELS_MAX = 24;
const THROTTLE_COLOR = '#e11d48';
const SPLIT_COLOR = '#5b63e6';

/**
 * @typedef {object} Properties
 * @property {PartitionHeat[]} rows the present partitions; one that has split covers several
 * @property {import('../api/heat.js').Column[]} columns oldest first; at least one
 * @property {number} step the seconds of a column
 * @property {number[]} splits their times
 * @property {(partition: import('../api/heat.js').PastPartition) => number} units
 * @property {number} selected a column; -1 for none
 * @property {(column: number) => void} select
 */

/** @param {{FirstHash: string}} partition */
export const hashLabel = (partition) => partition.FirstHash.slice(0, 6);

/** @param {HTMLCanvasElement} element @param {Properties} properties @param {number} peak */
function draw(element, { rows, columns, step, splits, units, selected }, peak) {
  const context = element.getContext('2d');
  if (!context) return;
  const scale = devicePixelRatio;
  element.width = element.clientWidth * scale;
  element.height = element.clientHeight * scale;
  const [width, height] = [element.width / columns.length, element.height / rows.length];
  const [gapX, gapY] = [width, height].map((size) => (size > 8 * scale ? 2 * scale : 0));
  /** @param {number} row @param {number} count */
  const band = (row, count) => {
    const y = Math.round(row * height);
    return [y, Math.max(1, Math.round((row + count) * height) - y - gapY)];
  };
  context.fillStyle = '#8882';
  rows.forEach((_, row) => {
    const [y, cellHeight] = band(row, 1);
    context.fillRect(0, y, element.width, cellHeight);
  });
  columns.forEach(({ Partitions }, i) => {
    const x = Math.round(i * width);
    const w = Math.round((i + 1) * width) - x - gapX;
    for (const partition of Partitions) {
      const [y, cellHeight] = band(partition.Row, partition.Rows);
      const level = units(partition) / peak;
      if (level > 0) {
        context.clearRect(x, y, w + gapX, cellHeight);
        context.fillStyle = `hsl(${48 - 26 * level} 96% ${58 - 6 * level}% / ${0.22 + 0.78 * level})`;
        context.fillRect(x, y, w, cellHeight);
      }
    }
    // Afterwards, because a partition and its halves overlap in the period of their split.
    context.fillStyle = THROTTLE_COLOR;
    for (const { Row, Rows } of Partitions.filter((partition) => throttles(partition) > 0)) {
      const [y, cellHeight] = band(Row, Rows);
      const bar = Math.max(1, Math.min(7 * scale, cellHeight / 3));
      context.fillRect(x, y + cellHeight - bar, w, bar);
    }
  });
  context.fillStyle = SPLIT_COLOR;
  for (const time of splits) {
    const column = Math.min(columns.length - 1, Math.floor((time - columns[0].time) / step));
    context.fillRect(Math.round(column * width) - gapX, 0, 2 * scale, element.height - gapY);
  }
  if (selected >= 0) {
    context.strokeStyle = '#7d8596';
    context.lineWidth = 2 * scale;
    // Outside the column, which may be only a few pixels wide.
    const [x, w] = [selected * width - scale, width - gapX + 2 * scale];
    context.strokeRect(x, scale, w, element.height - gapY - scale);
  }
}

/** @param {Properties} properties */
export function HeatMap(properties) {
  const { rows, columns, units, select } = properties;
  const ref = useRef(/** @type {HTMLCanvasElement | null} */ (null));
  const peak = Math.max(1, ...columns.map(({ Partitions }) => Math.max(...Partitions.map(units))));
  useEffect(() => {
    if (ref.current) draw(ref.current, properties, peak);
  });
  const last = columns[columns.length - 1];
  /** @param {MouseEvent} event */
  function onClick(event) {
    const column = Math.floor((event.offsetX / (ref.current?.clientWidth ?? 1)) * columns.length);
    if (column >= 0 && column < columns.length) select(column);
  }
  const step = Math.ceil(rows.length / LABELS_MAX);
  const height = Math.min(480, Math.max(160, rows.length * 30));
  const label = `Heat map of ${rows.length} partitions; the table below has the figures`;
  return div(
    'heat-map',
    div(
      'hashes',
      rows.map((partition, row) => div('', row % step === 0 && hashLabel(partition))),
    ),
    canvas({ ref, onClick, role: 'img', 'aria-label': label, style: { height: `${height}px` } }),
    div(
      'row between note',
      span('', timeOfDay(columns[0].time)),
      div(
        'row legend',
        span('', '0', span('ramp'), `${number(peak)} units/s`),
        span('', span('mark throttle'), 'throttled'),
        span('', span('mark split'), 'split'),
      ),
      span('', timeOfDay(last.time + last.Seconds)),
    ),
  );
}
