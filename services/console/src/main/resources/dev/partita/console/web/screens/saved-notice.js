// Confirms that an item was saved, with a link to it: it may be on another page.

import { useState } from 'preact/hooks';
import { parametersFor } from '../data/query.js';
import { keyText } from '../data/schema.js';
import { action } from '../ui/controls.js';
import { a, div, span } from '../ui/dom.js';
import { shortened } from '../ui/format.js';
import { href } from '../ui/route.js';

/** The notice lasts until the address changes. @param {Table} table @param {URLSearchParams} parameters */
export function useSavedNotice(table, parameters) {
  const [saved, setSaved] = useState(
    /** @type {{item: Item, parameters: URLSearchParams} | null} */ (null),
  );
  /** @param {Item} item */
  function notice(item) {
    const query = parametersFor(table, '', item, 'item');
    return div(
      'notice good',
      span('', 'Saved ', span('value', shortened(keyText(table, item), 80))),
      a({ href: href(['tables', table.TableName, 'items'], query) }, 'Show the item'),
      action('Dismiss', () => setSaved(null)),
    );
  }
  return {
    element: div(
      { class: 'toast', role: 'status' },
      saved?.parameters === parameters && notice(saved.item),
    ),
    /** @param {Item} item */
    show: (item) => setSaved({ item, parameters }),
  };
}
