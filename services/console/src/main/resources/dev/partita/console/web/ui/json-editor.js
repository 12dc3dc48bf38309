// A JSON editor with line numbers, colors, matching brackets and undo.

import { useLayoutEffect, useRef } from 'preact/hooks';
import { div } from './dom.js';
import { useLoad } from './hooks.js';
import { loaded } from './layout.js';

/**
 * The editor owns its text. To replace the text, give the element another key.
 *
 * @param {{name: string, initial: string, changed: (text: string) => void, autofocus: boolean}} properties
 */
export function JsonEditor({ name, initial, changed, autofocus }) {
  const library = useLoad(() => import('./codemirror.js'), []);
  const host = useRef(/** @type {HTMLDivElement | null} */ (null));
  const latest = useRef(changed);
  latest.current = changed;
  useLayoutEffect(() => {
    if (!library.data || !host.current) return undefined;
    const view = library.data.mountEditor(host.current, name, initial, (text) =>
      latest.current(text),
    );
    if (autofocus) view.focus();
    return () => view.destroy();
  }, [library.data]);
  return div(
    'editor-pane',
    library.data ? div({ ref: host, class: 'json-editor' }) : loaded(library, () => null),
  );
}
