// The account selector of a server with --accounts.

import { Api } from '../api/client.js';
import { selectField } from '../ui/controls.js';
import { useLoad } from '../ui/hooks.js';
import { go } from '../ui/route.js';

/** Tests fork and drop accounts while the console is open. */
const REFRESH_MILLIS = 3000;

/** @param {{value: string, path: string[]}} properties */
export function AccountField({ value, path }) {
  const { data } = useLoad(
    () => new Api('', null).admin('accounts'),
    [],
    () => REFRESH_MILLIS,
  );
  /** @param {string} account */
  const set = (account) => go(path, { account });
  return selectField('Account', { value, set }, [...new Set([...(data?.Accounts ?? []), value])]);
}
