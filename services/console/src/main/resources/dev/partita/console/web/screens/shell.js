// The frame around all screens: navigation, region, account, theme and user.

import { h } from 'preact';
import { useEffect, useErrorBoundary, useMemo, useRef, useState } from 'preact/hooks';
import { Api } from '../api/client.js';
import { store, stored } from '../api/storage.js';
import { testControls } from '../api/test-controls.js';
import { AddressError } from '../data/query.js';
import { action, field, selectField } from '../ui/controls.js';
import { a, aside, div, img, input, main, nav, span } from '../ui/dom.js';
import { ApiContext, useLoad } from '../ui/hooks.js';
import { empty, errorBox } from '../ui/layout.js';
import { go, href, useRoute } from '../ui/route.js';
import { AccountField } from './accounts.js';
import { Advisor } from './advisor.js';
import { Alarms } from './alarms.js';
import { AllBackups } from './backups.js';
import { Cluster } from './cluster.js';
import { Dax } from './dax.js';
import { PartiQl } from './partiql.js';
import { Regions } from './regions.js';
import { Requests } from './requests.js';
import { TableScreen } from './table.js';
import { Tables } from './tables.js';
import { TestControls } from './test-controls.js';

/** @typedef {import('../ui/route.js').Route} Route */

/** @type {[path: string, title: string, screen: import('preact').FunctionComponent<Route>][]} */
const SCREENS = [
  ['tables', 'Tables', Tables],
  ['partiql', 'PartiQL', PartiQl],
  ['requests', 'Requests', Requests],
  ['advisor', 'Advisor', Advisor],
  ['backups', 'Backups', AllBackups],
  ['alarms', 'Alarms', Alarms],
  ['dax', 'DAX', Dax],
  ['cluster', 'Cluster', Cluster],
  ['regions', 'Regions', Regions],
  ['test-controls', 'Test controls', TestControls],
];

const REGION = /^[a-z0-9-]{1,63}$/;

export function applyStoredTheme() {
  document.documentElement.dataset.theme = stored('localStorage', 'theme', 'system');
}

function ThemeField() {
  const [value, setValue] = useState(document.documentElement.dataset.theme ?? 'system');
  /** @param {string} theme */
  function set(theme) {
    document.documentElement.dataset.theme = theme;
    store('localStorage', 'theme', theme);
    setValue(theme);
  }
  return selectField('Theme', { value, set }, [
    ['system', 'System'],
    ['light', 'Light'],
    ['dark', 'Dark'],
  ]);
}

/** @param {string} value @param {string[] | null} regions @param {string[]} path */
function regionField(value, regions, path) {
  /** @param {string} region */
  const set = (region) => go(path, { region });
  if (regions) return selectField('Region', { value, set }, [...new Set([...regions, value])]);
  return field(
    'Region',
    input({
      key: value,
      defaultValue: value,
      onChange: (event) => set(event.currentTarget.value.trim()),
    }),
  );
}

/** @param {Route} route */
function Screen(route) {
  const [error, retry] = useErrorBoundary();
  useEffect(() => {
    if (error) retry();
  }, [route.parameters]);
  if (error instanceof AddressError) {
    const link = a({ href: href(route.path) }, 'Open the page without parameters');
    return empty('Invalid address', error.message, ' ', link);
  }
  if (error) return errorBox(error, retry);
  const [section = 'tables', table] = route.path;
  if (section === 'tables' && table) return h(TableScreen, route);
  const screen = SCREENS.find(([path]) => path === section)?.[2];
  return screen
    ? h(screen, route)
    : empty('No such page', a({ href: href(['tables']) }, 'Show the tables'));
}

/** @param {{session: import('../api/session.js').Session, signOut: () => void}} properties */
export function Shell({ session, signOut }) {
  const route = useRoute();
  const { credentials } = session;
  const region = route.parameters.get('region') || session.region;
  const account = session.account && (route.parameters.get('account') || session.account);
  const [resets, setResets] = useState(0);
  const api = useMemo(() => new Api(region, credentials, account), [region, credentials, account]);
  // Fails if the controls are off or the user may not see them.
  const controls = useLoad(() => testControls(api), [api]);
  const listed = SCREENS.filter(([, , screen]) => screen !== TestControls || controls.data);
  const content = useRef(/** @type {HTMLElement | null} */ (null));
  const [section = 'tables', table] = route.path;
  useEffect(() => {
    const title = table ?? SCREENS.find(([path]) => path === section)?.[1] ?? 'Console';
    document.title = `${title} · Partita`;
  }, [section, table]);
  return div(
    'shell',
    action('Skip to content', () => content.current?.focus(), { class: 'skip' }),
    aside(
      '',
      a({ class: 'brand', href: href(['tables']) }, img({ src: 'icon.svg', alt: '' }), 'Partita'),
      regionField(region, session.regions, route.path),
      account &&
        h(AccountField, {
          value: account,
          path: route.path,
          wasReset: () => setResets(resets + 1),
        }),
      nav(
        { 'aria-label': 'Main' },
        listed.map(([path, title]) =>
          a({ href: href([path]), 'aria-current': path === section ? 'page' : undefined }, title),
        ),
        a({ href: '/docs/use/console.md', target: '_blank' }, 'Manual ↗'),
      ),
      h(ThemeField, null),
      credentials && div('user', span('note', credentials.id), action('Sign out', signOut)),
    ),
    main(
      { ref: content, tabIndex: -1, class: 'stack' },
      REGION.test(region)
        ? h(
            ApiContext.Provider,
            { value: api },
            h(Screen, { key: `${region}/${account}/${resets}/${section}/${table}`, ...route }),
          )
        : errorBox(new Error(`Invalid region name: ${region}`)),
    ),
  );
}
