// What the screens of the request inspector share.

import { action } from '../ui/controls.js';
import { code, div } from '../ui/dom.js';
import { useAction, useApi } from '../ui/hooks.js';
import { empty, errorBox, loaded } from '../ui/layout.js';

/** @typedef {{Operation: string, TableName: string, IndexName: string, Pattern: string}} Shape */

/** @param {Shape} shape */
export const resource = ({ TableName, IndexName }) =>
  IndexName ? `${TableName}.${IndexName}` : TableName;

/** @param {Children[]} text */
export const warning = (...text) => div({ class: 'notice warning', role: 'status' }, ...text);

/**
 * Shows a response of the inspector, or how to turn it on.
 *
 * @template {{SilentNodes: string[]}} T
 * @param {import('../ui/hooks.js').Loading<T>} loading
 * @param {(data: T) => Children} render
 */
export const inspected = (loading, render) =>
  loading.error?.message.includes('--inspect')
    ? empty('The inspector is off', 'Start the server with ', code('', '--inspect'), '.')
    : loaded(loading, (data) => [
        data.SilentNodes.length > 0 &&
          warning(
            `The requests of ${data.SilentNodes.join(', ')} are missing: down, or started without --inspect.`,
          ),
        render(data),
      ]);

/** The button that makes all nodes forget their requests, and its error. @param {() => void} done */
export function useClearing(done, Suite = false) {
  const api = useApi();
  const { busy, error, run } = useAction();
  async function clear() {
    await api.post('requests/clear', 'application/json', JSON.stringify({ Suite }));
    done();
  }
  return { button: action('Clear', () => run(clear), { disabled: busy }), error: errorBox(error) };
}
