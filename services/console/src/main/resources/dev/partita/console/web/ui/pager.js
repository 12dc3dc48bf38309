// Buttons that move between pages. They precede the rows, so that Tab reaches them first.

import { h } from 'preact';
import { useRef } from 'preact/hooks';
import { action } from './controls.js';
import { div } from './dom.js';

/** @typedef {[name: string, isPossible: unknown, move: () => void][]} Moves */

/** A button that is removed or disabled loses the focus, so these stay while a page loads. @param {{moves: Moves}} properties */
function Pager({ moves }) {
  const isShown = useRef(false);
  isShown.current ||= moves.some(([, isPossible]) => isPossible);
  if (!isShown.current) return null;
  return div(
    'row end',
    moves.map(([name, isPossible, move]) =>
      action(name, () => isPossible && move(), { 'aria-disabled': !isPossible }),
    ),
  );
}

/** @param {Moves} moves */
export const pager = (...moves) => h(Pager, { moves });
