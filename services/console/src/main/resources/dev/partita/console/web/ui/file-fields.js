// Fields of the dialogs that upload a file.

import { useEffect, useState } from 'preact/hooks';
import { field, textField } from './controls.js';
import { input } from './dom.js';

const TYPING_MILLIS = 400;

/** @param {(file: File | undefined) => void} set */
export const fileField = (set) =>
  field(
    'File',
    input({
      type: 'file',
      required: true,
      onChange: (event) => set(event.currentTarget.files?.[0]),
      // Choosing the same file again is reported as no change, although its content may be new.
      onCancel: (event) => set(event.currentTarget.files?.[0]),
    }),
  );

/** @param {import('./hooks.js').Binding} binding */
export const encodingField = (binding) =>
  textField('Encoding', binding, { placeholder: 'UTF-8 or UTF-16', maxLength: 40 });

/** The value as it was when it last stayed the same for a moment. @template T @param {T} value */
export function useSettled(value) {
  const [settled, set] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => set(value), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/** The trimmed parts that are not empty. @param {string} text @param {string} separator */
export const partsOf = (text, separator) =>
  text
    .split(separator)
    .map((part) => part.trim())
    .filter(Boolean);
