// Adds and removes the replicas of a global table.

import { h } from 'preact';
import { ifServed } from '../api/client.js';
import { action, selectField, textField } from '../ui/controls.js';
import { Confirmation, FormDialog } from '../ui/dialog.js';
import { a, div } from '../ui/dom.js';
import { useApi, useDialog, useForm, useLoad } from '../ui/hooks.js';
import { badge, empty, listing, loaded, note } from '../ui/layout.js';
import { href } from '../ui/route.js';

/** @typedef {{table: Table, update: (change: object) => Promise<void>, close: () => void}} Properties */

/** @param {Properties & {candidates: string[]}} properties */
function RegionForm({ candidates, update, close }) {
  const { values, bind } = useForm({ region: candidates[0] ?? '' });
  return h(
    FormDialog,
    {
      title: 'Add replica',
      verb: 'Add',
      submit: () => update({ Create: { RegionName: values.region } }),
      close,
    },
    candidates.length > 0
      ? selectField('Replica region', bind('region'), candidates)
      : textField('Replica region', bind('region'), { required: true }),
    note(
      'The items are copied to that region. Afterwards both regions accept writes, and the last writer wins.',
    ),
  );
}

/** @param {Properties} properties */
function AddReplica(properties) {
  const api = useApi();
  // Users without access to the admin API type the region's name.
  const links = useLoad(
    async () => (await ifServed(api.admin('regions')).catch(() => null))?.Links ?? [],
    [],
  );
  const taken = properties.table.Replicas?.map((replica) => replica.RegionName) ?? [];
  return loaded(links, (all) =>
    h(RegionForm, {
      ...properties,
      candidates: all.map((link) => link.Region).filter((name) => !taken.includes(name)),
    }),
  );
}

/** @param {import('./table.js').Tab} properties */
export function Replicas({ table, changed }) {
  const api = useApi();
  const { element, open, close } = useDialog();
  const { TableName, Replicas: replicas = [] } = table;
  /** @param {object} change */
  const update = (change) =>
    api.call('UpdateTable', { TableName, ReplicaUpdates: [change] }).then(changed);
  /** @param {string} RegionName */
  const remove = (RegionName) =>
    h(Confirmation, {
      title: `Delete the replica in ${RegionName}?`,
      text: `The table ${TableName} is deleted in that region. The other regions keep their items.`,
      name: RegionName,
      verb: 'Delete',
      submit: () => update({ Delete: { RegionName } }),
      close,
    });
  return [
    div(
      'row end',
      replicas.length > 0 && a({ href: href(['regions']) }, 'Replication lag'),
      action('Add replica', () => open(h(AddReplica, { table, update, close })), {
        class: 'primary',
      }),
    ),
    replicas.length === 0
      ? empty(
          'No replicas',
          'A replica in another region makes this a global table. The server needs --regions or a link to that region.',
        )
      : listing(replicas, [
          ['Region', (replica) => replica.RegionName],
          ['Status', (replica) => badge(replica.ReplicaStatus ?? 'ACTIVE')],
          ['Details', (replica) => replica.ReplicaStatusDescription],
          [
            '',
            ({ RegionName }) =>
              RegionName !== api.region &&
              action('Delete', () => open(remove(RegionName)), { class: 'link alert' }),
            'narrow',
          ],
        ]),
    element,
  ];
}
