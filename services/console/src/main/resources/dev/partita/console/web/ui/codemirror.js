// CodeMirror, set up for JSON. It is large, so it is loaded when an editor first opens.

import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import {
  HighlightStyle,
  StreamLanguage,
  bracketMatching,
  indentOnInput,
  syntaxHighlighting,
} from '@codemirror/language';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';

/** CodeMirror's own grammar for JSON has no WebJar. */
const JSON_LANGUAGE = StreamLanguage.define({
  startState: () => ({ depth: 0 }),
  token(stream, state) {
    if (stream.eatSpace()) return null;
    if (stream.match(/^"[^"\\]*(?:\\.[^"\\]*)*"/)) {
      return stream.match(/^\s*:/, false) ? 'propertyName' : 'string';
    }
    if (stream.match(/^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?/i)) return 'number';
    if (stream.match(/^(?:true|false|null)\b/)) return 'atom';
    const character = stream.next() ?? '';
    if ('{['.includes(character)) state.depth++;
    if (']}'.includes(character)) state.depth--;
    return '{[]},:'.includes(character) ? 'punctuation' : 'invalid';
  },
  indent: ({ depth }, after, { unit }) =>
    unit * Math.max(0, depth - Number(/^\s*[\]}]/.test(after))),
  languageData: { indentOnInput: /^\s*[\]}]$/ },
});

const COLORS = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: tags.number, color: 'var(--good)' },
  { tag: tags.atom, color: 'var(--warning)' },
  { tag: tags.punctuation, color: 'var(--quiet)' },
  { tag: tags.invalid, color: 'var(--bad)', textDecoration: 'underline wavy' },
]);

const THEME = EditorView.theme({
  '&': { height: '100%' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { font: '12.5px/1.5 var(--monospace)' },
  '.cm-content': { caretColor: 'var(--text)', padding: '8px 0' },
  '.cm-gutters': { background: 'var(--soft)', color: 'var(--quiet)', border: 'none' },
});

/**
 * Shows an editor in `host`. In a shadow root, CodeMirror needs no style element, which the content
 * security policy would block.
 *
 * @param {HTMLElement} host @param {string} name @param {string} text @param {(text: string) => void} changed
 */
export function mountEditor(host, name, text, changed) {
  const root = host.attachShadow({ mode: 'open' });
  return new EditorView({
    root,
    parent: root,
    doc: text,
    extensions: [
      lineNumbers(),
      history(),
      highlightSpecialChars(),
      bracketMatching(),
      indentOnInput(),
      JSON_LANGUAGE,
      syntaxHighlighting(COLORS),
      THEME,
      // Ctrl+Enter and Escape belong to the dialog.
      keymap.of([
        ...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter' && key !== 'Escape'),
        ...historyKeymap,
      ]),
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': name }),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) changed(update.state.doc.toString());
      }),
    ],
  });
}
