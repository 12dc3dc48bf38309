// Asks before Escape, a new address or the end of the page would lose what the user typed.

import { useLayoutEffect, useRef } from 'preact/hooks';

/** For each editor with unsaved input, the function that closes it. @type {Set<() => void>} */
const editors = new Set();

export const hasUnsaved = () => editors.size > 0;

/** Closes the editors with unsaved input if the user agrees. Returns whether none is left. */
export function discardUnsaved() {
  if (editors.size === 0) return true;
  if (!confirm('Discard your unsaved changes?')) return false;
  for (const close of editors) close();
  editors.clear();
  return true;
}

/** @param {BeforeUnloadEvent} event */
const askBeforeUnload = (event) => event.preventDefault();

/** A dialog can refuse its cancel event only once in a row, so the key itself is stopped. @param {KeyboardEvent} event */
function askOnEscape(event) {
  if (event.key !== 'Escape' || event.defaultPrevented || event.isComposing) return;
  event.preventDefault();
  discardUnsaved();
}

/**
 * Protects an editor's input while it is unsaved. Returns a `close` for the end of a save, which
 * does nothing if the editor has gone: another one may be open by then.
 *
 * @param {boolean} isUnsaved @param {() => void} close
 */
export function useUnsaved(isUnsaved, close) {
  const latest = useRef(close);
  latest.current = close;
  useLayoutEffect(() => {
    if (!isUnsaved) return undefined;
    const discard = () => latest.current();
    editors.add(discard);
    addEventListener('beforeunload', askBeforeUnload);
    addEventListener('keydown', askOnEscape);
    return () => {
      editors.delete(discard);
      if (editors.size > 0) return;
      removeEventListener('beforeunload', askBeforeUnload);
      removeEventListener('keydown', askOnEscape);
    };
  }, [isUnsaved]);
  useLayoutEffect(
    () => () => {
      latest.current = () => {};
    },
    [],
  );
  return () => latest.current();
}
