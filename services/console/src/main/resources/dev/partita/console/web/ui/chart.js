// A line chart over time.

import { useEffect, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import { div } from './dom.js';
import { number, time } from './format.js';

// These colors have enough contrast on the light and on the dark background.
const COLORS = [
  '#6670f0',
  '#e08600',
  '#14a37f',
  '#d9488f',
  '#2b9fd6',
  '#9a6bdb',
  '#8a9422',
  '#c9603c',
];
const TEXT = '#7d8596';
const GRID = { stroke: '#8882', width: 1 };
const HEIGHT = 200;

/**
 * Ticks on a 24-hour clock, with the date at the first tick of each day.
 *
 * @param {number[]} ticks
 */
function timeLabels(ticks) {
  const parts = ticks.map((tick) => time(tick).split(' '));
  const length = ticks.some((tick) => tick % 60 !== 0) ? 8 : 5;
  return parts.map(([date, clock], i) =>
    date === parts[i - 1]?.[0] ? clock.slice(0, length) : `${clock.slice(0, length)}\n${date}`,
  );
}

/** @typedef {{label: string, values: (number | null)[], dashed?: boolean}} Line */

/** @param {Line[]} lines @param {number} width @returns {uPlot.Options} */
const options = (lines, width) => ({
  width,
  height: HEIGHT,
  cursor: { drag: { x: false, y: false } },
  scales: { y: { range: (_plot, _min, max) => [0, max > 0 ? max * 1.1 : 1] } },
  axes: [
    {
      stroke: TEXT,
      grid: GRID,
      ticks: GRID,
      space: 70,
      values: (_plot, ticks) => timeLabels(ticks),
    },
    {
      stroke: TEXT,
      grid: GRID,
      ticks: GRID,
      size: 60,
      values: (_plot, ticks) => ticks.map(number),
    },
  ],
  series: [
    { label: 'Time', value: (_plot, value) => (value === null ? '–' : time(value)) },
    ...lines.map(({ label, values, dashed }, i) => ({
      label,
      stroke: COLORS[i % COLORS.length],
      width: 2,
      dash: dashed ? [6, 4] : undefined,
      spanGaps: dashed,
      // A value between two gaps has no line and would be invisible.
      points: {
        show: dashed ? values.filter((v) => v !== null).length === 1 : values.includes(null),
        size: 5,
        fill: COLORS[i % COLORS.length],
      },
      value: (/** @type {uPlot} */ _plot, /** @type {number | null} */ value) => number(value),
    })),
  ],
});

/** @param {{title: string, times: number[], lines: Line[]}} properties */
export function Chart({ title, times, lines }) {
  const ref = useRef(/** @type {HTMLDivElement | null} */ (null));
  useEffect(() => {
    const element = ref.current;
    if (!element) return undefined;
    const data = /** @type {uPlot.AlignedData} */ ([times, ...lines.map((line) => line.values)]);
    const plot = new uPlot(options(lines, element.clientWidth), data, element);
    const observer = new ResizeObserver(() => {
      if (plot.width !== element.clientWidth)
        plot.setSize({ width: element.clientWidth, height: HEIGHT });
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
      plot.destroy();
    };
  }, [times]);
  const peaks = lines.map(
    ({ label, values }) => `${label} up to ${number(Math.max(0, ...values.map(Number)))}`,
  );
  return div({ ref, class: 'chart', role: 'img', 'aria-label': `${title}: ${peaks.join(', ')}` });
}
