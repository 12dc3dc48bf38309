// Modal dialogs. The native element traps the focus and closes on Escape.

import { h } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { action, submitting, textField } from './controls.js';
import { button, dialog, div, form, h2, p } from './dom.js';
import { useAction } from './hooks.js';
import { errorBox } from './layout.js';
import { discardUnsaved } from './unsaved.js';

/** The viewport's margin around a dialog that covers an element, in pixels. */
const MARGIN = 8;

/** Moves a dialog over an element, as far as it fits the window. @param {HTMLElement} element @param {Element} anchor */
function place(element, anchor) {
  const { left, top } = anchor.getBoundingClientRect();
  /** @param {number} wanted @param {number} room */
  const pixels = (wanted, room) => `${Math.max(MARGIN, Math.min(wanted, room - MARGIN))}px`;
  element.style.left = pixels(left, document.documentElement.clientWidth - element.offsetWidth);
  element.style.top = pixels(top, innerHeight - element.offsetHeight);
}

/**
 * @param {object} properties
 * @param {string} properties.title
 * @param {() => void} properties.close
 * @param {boolean} [properties.wide]
 * @param {Element} [properties.anchor] the dialog covers this element, and a click beside it closes it
 * @param {Children} [properties.children]
 */
export function Dialog({ title, close, wide, anchor, children }) {
  const ref = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => {
    const element = ref.current;
    element?.showModal();
    return () => element?.close(); // Returns the focus to where it was.
  }, []);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element || !anchor) return undefined;
    place(element, anchor);
    const observer = new ResizeObserver(() => place(element, anchor));
    observer.observe(element);
    return () => observer.disconnect();
  }, [anchor]);
  /** A click on the backdrop has the dialog as its target. @param {MouseEvent} event */
  function onMouseDown({ target, clientX: x, clientY: y }) {
    if (!anchor || !ref.current || target !== ref.current) return;
    const { left, right, top, bottom } = ref.current.getBoundingClientRect();
    if ((x < left || x > right || y < top || y > bottom) && discardUnsaved()) close();
  }
  /** @param {Event} event */
  function onCancel(event) {
    if (event.target !== ref.current) return; // A file field's event of this name bubbles.
    if (!event.cancelable || discardUnsaved()) close();
    else event.preventDefault();
  }
  const style = anchor ? 'anchored' : wide ? 'wide' : undefined;
  return dialog(
    { ref, class: style, 'aria-label': title, onCancel, onMouseDown },
    h2('', title),
    children,
  );
}

/**
 * @typedef {object} FormProperties
 * @property {string} title
 * @property {string} verb the text of the submit button
 * @property {(task: Task) => unknown} submit the dialog closes when it succeeds and shows its error
 *   otherwise; closing the dialog cancels the task
 * @property {() => void} close
 * @property {boolean} [wide]
 * @property {boolean} [destructive]
 * @property {boolean} [disabled]
 * @property {Children} [children]
 */

/** @param {FormProperties} properties */
export function FormDialog({ title, verb, submit, close, wide, destructive, disabled, children }) {
  const { busy, error, run } = useAction();
  const [retried, retrying] = useState(/** @type {Error | null} */ (null));
  const cancellation = useMemo(() => new AbortController(), []);
  useLayoutEffect(() => () => cancellation.abort(), []);
  const onSubmit = submitting(() =>
    run(async () => {
      const { signal } = cancellation;
      retrying(null);
      await submit({ signal, retrying });
      // Another dialog may be open by now.
      if (!signal.aborted) close();
    }),
  );
  return h(
    Dialog,
    { title, close, wide },
    form(
      { class: 'stack', onSubmit },
      children,
      div(
        'dialog-footer stack',
        errorBox(error),
        busy &&
          retried &&
          div(
            { class: 'notice warning', role: 'status' },
            `Retrying. Last error: ${retried.message}`,
          ),
        div(
          'row end',
          action('Cancel', close),
          button({ class: destructive ? 'danger' : 'primary', disabled, 'aria-busy': busy }, verb),
        ),
      ),
    ),
  );
}

/**
 * Asks before a destructive action. With `name`, the user must type it.
 *
 * @param {FormProperties & {text: string, name?: string}} properties
 */
export function Confirmation({ text, name, ...properties }) {
  const [value, set] = useState('');
  return h(
    FormDialog,
    { ...properties, destructive: true, disabled: name !== undefined && value !== name },
    p('', text),
    name !== undefined && textField(`Type ${name} to confirm`, { value, set }),
  );
}
