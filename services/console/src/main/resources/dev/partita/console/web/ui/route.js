// The address: #/tables/NAME/items?region=...&pk=...

import { useEffect, useState } from 'preact/hooks';
import { discardUnsaved } from './unsaved.js';

/** @typedef {{path: string[], parameters: URLSearchParams}} Route */

/** @returns {Route} */
function current() {
  const [path, ...query] = location.hash.slice(1).split('?');
  return {
    path: path.split('/').filter(Boolean),
    parameters: new URLSearchParams(query.join('?')),
  };
}

// This listener precedes those of the screens, so they never see an address that was refused.
addEventListener('hashchange', (event) => {
  if (discardUnsaved()) return;
  event.stopImmediatePropagation();
  history.pushState(null, '', event.oldURL);
});

/** Renders again whenever the address changes. */
export function useRoute() {
  const [route, setRoute] = useState(current);
  useEffect(() => {
    const update = () => setRoute(current());
    addEventListener('hashchange', update);
    update();
    return () => removeEventListener('hashchange', update);
  }, []);
  return route;
}

/**
 * The address of a screen, in the current region and account unless `parameters` names others.
 *
 * @param {string[]} path
 * @param {URLSearchParams | Record<string, string>} [parameters]
 */
export function href(path, parameters) {
  const query = new URLSearchParams(parameters);
  for (const name of ['region', 'account']) {
    const value = current().parameters.get(name);
    if (value && !query.has(name)) query.set(name, value);
  }
  const text = query.toString();
  return `#/${path.map(encodeURIComponent).join('/')}${text && `?${text}`}`;
}

/** @param {string[]} path @param {URLSearchParams | Record<string, string>} [parameters] */
export function go(path, parameters) {
  location.hash = href(path, parameters);
}

/**
 * Goes to a screen when a request succeeds, unless the user has gone elsewhere meanwhile.
 *
 * @param {Promise<unknown>} request
 * @param {string[]} path
 */
export async function goAfter(request, path) {
  const from = location.hash;
  await request;
  if (location.hash === from) go(path);
}

/** Changes one parameter of the current address. @param {string} name @param {string} value */
export function setParameter(name, value) {
  const { path, parameters } = current();
  if (value) parameters.set(name, value);
  else parameters.delete(name);
  go(path, parameters);
}
