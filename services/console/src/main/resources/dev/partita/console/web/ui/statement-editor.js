// A text area for PartiQL that completes keywords and names.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { completionsAt } from '../data/partiql.js';
import { submitOnControlEnter } from './controls.js';
import { div, span, textarea } from './dom.js';
import { shortened } from './format.js';

/**
 * Suggestions appear only while the user types, so that Tab otherwise leaves the field.
 *
 * @param {import('./hooks.js').Binding & {names: import('../data/partiql.js').Names}} properties
 */
export function StatementEditor({ value, set, names }) {
  const ref = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const [typing, setTyping] = useState(
    /** @type {{text: string, caret: number, chosen?: number} | null} */ (null),
  );
  const movedCaret = useRef(/** @type {number | null} */ (null));
  useLayoutEffect(() => {
    if (movedCaret.current !== null)
      ref.current?.setSelectionRange(movedCaret.current, movedCaret.current);
    movedCaret.current = null;
  });
  const found = typing?.text === value ? completionsAt(value, typing.caret, names) : null;
  const suggestions = found?.suggestions ?? [];
  const active = Math.min(typing?.chosen ?? 0, suggestions.length - 1);
  /** @param {number} choice */
  function accept(choice) {
    if (!found) return;
    const head = value.slice(0, found.start) + suggestions[choice].text;
    const text = head + value.slice(found.end);
    movedCaret.current = head.length;
    set(text);
    setTyping({ text, caret: head.length });
  }
  /** @param {KeyboardEvent} event */
  function onKeyDown(event) {
    submitOnControlEnter(event);
    const { key } = event;
    const isPlain = !(event.ctrlKey || event.metaKey || event.altKey || event.shiftKey);
    if (!typing || event.isComposing) return;
    if (isPlain && active >= 0 && (key === 'ArrowDown' || key === 'ArrowUp')) {
      event.preventDefault();
      const count = suggestions.length;
      setTyping({ ...typing, chosen: (active + (key === 'ArrowDown' ? 1 : count - 1)) % count });
    } else if (
      isPlain &&
      active >= 0 &&
      (key === 'Tab' || (key === 'Enter' && 'chosen' in typing))
    ) {
      event.preventDefault();
      accept(active);
    } else if (/^(Escape|Enter|Arrow.*|Home|End|Page.*)$/.test(key)) {
      setTyping(null);
    }
  }
  return [
    textarea({
      ref,
      'aria-label': 'Statement',
      'aria-autocomplete': 'list',
      'aria-controls': active < 0 ? undefined : 'suggestions',
      'aria-activedescendant': active < 0 ? undefined : `suggestion-${active}`,
      rows: 5,
      required: true,
      spellcheck: false,
      placeholder: `SELECT * FROM "shop" WHERE pk = 'CUSTOMER#ada'`,
      value,
      onInput({ currentTarget }) {
        set(currentTarget.value);
        setTyping({ text: currentTarget.value, caret: currentTarget.selectionStart });
      },
      onKeyDown,
      onBlur: () => setTyping(null),
      onPointerDown: () => setTyping(null),
    }),
    active < 0
      ? div('suggestions note', 'As you type, Tab completes, ↑ and ↓ choose, and Escape dismisses.')
      : div(
          { id: 'suggestions', class: 'suggestions', role: 'listbox', 'aria-label': 'Suggestions' },
          suggestions.map(({ kind, label }, i) =>
            span(
              {
                id: `suggestion-${i}`,
                role: 'option',
                'aria-selected': i === active,
                onMouseDown: (event) => event.preventDefault(), // The text area keeps the focus.
                onClick: () => accept(i),
              },
              span('value', shortened(label, 60)),
              ' ',
              span('note', kind),
            ),
          ),
        ),
  ];
}
