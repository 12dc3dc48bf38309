// Who uses the console, and which regions the server has.

import { Api, ApiError, isUnauthenticated } from './client.js';
import { store, stored } from './storage.js';

export const DEFAULT_REGION = 'us-east-1';

/**
 * @typedef {object} Session
 * @property {Credentials | null} credentials null if the server does not require any
 * @property {string} region the default region
 * @property {string[] | null} regions those served here; null if the user may not list them
 * @property {string} [account] the default account, if the server has several
 */

/** @param {Api} api @returns {Promise<Session>} */
async function open(api) {
  const { credentials } = api;
  const served = await api.admin('served-regions').catch((error) => {
    if (error instanceof ApiError && !isUnauthenticated(error)) return null;
    throw error;
  });
  if (served) {
    return { credentials, region: served.Region, regions: served.Regions, account: served.Account };
  }
  // Without access to the admin API, the user may still have access to tables.
  const region = api.region || DEFAULT_REGION;
  await new Api(region, credentials).call('ListTables', { Limit: 1 }).catch((error) => {
    if (isUnauthenticated(error)) throw error;
  });
  return { credentials, region, regions: null };
}

/** Resumes this tab's session. Resolves to null if the user must sign in. */
export async function resume() {
  /** @type {{region: string, credentials: Credentials | null}} */
  const anonymous = { region: '', credentials: null };
  const { region, credentials } = stored('sessionStorage', 'session', anonymous);
  try {
    return await open(new Api(region, credentials));
  } catch (error) {
    if (!isUnauthenticated(error)) throw error;
    signOut();
    return null;
  }
}

/** Checks the credentials and keeps them for this tab. @param {Credentials} credentials @param {string} region */
export async function signIn(credentials, region) {
  const session = await open(new Api(region, credentials));
  store('sessionStorage', 'session', { region, credentials });
  return session;
}

export function signOut() {
  store('sessionStorage', 'session', null);
  store('sessionStorage', 'history', null);
  store('sessionStorage', 'draft', null);
}
