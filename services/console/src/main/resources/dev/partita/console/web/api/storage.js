// JSON values in the browser's storage, which may be disabled or full.

/**
 * @template T
 * @param {'localStorage' | 'sessionStorage'} area
 * @param {string} name
 * @param {T} fallback
 * @returns {T}
 */
export function stored(area, name, fallback) {
  try {
    return JSON.parse(window[area].getItem(`partita.${name}`) ?? 'null') ?? fallback;
  } catch {
    return fallback;
  }
}

/**
 * @param {'localStorage' | 'sessionStorage'} area
 * @param {string} name
 * @param {unknown} value null removes the entry
 * @returns {boolean} false if the storage is disabled or full
 */
export function store(area, name, value) {
  try {
    if (value === null) window[area].removeItem(`partita.${name}`);
    else window[area].setItem(`partita.${name}`, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

/**
 * Removes the entries whose names start with `prefix`.
 *
 * @param {'localStorage' | 'sessionStorage'} area
 * @param {string} prefix
 */
export function removeAll(area, prefix) {
  try {
    for (const key of Object.keys(window[area]))
      if (key.startsWith(`partita.${prefix}`)) window[area].removeItem(key);
  } catch {
    // A disabled storage has no entries.
  }
}
