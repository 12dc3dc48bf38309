// The dialog that changes the capacity of a table and its global indexes.

import { h } from 'preact';
import { useState } from 'preact/hooks';
import { isOnDemand } from '../data/schema.js';
import { countField, selectField } from '../ui/controls.js';
import { FormDialog } from '../ui/dialog.js';
import { div } from '../ui/dom.js';
import { binder, useForm } from '../ui/hooks.js';
import { BILLING_MODES, throughputFields, throughputOf } from './table-fields.js';

const NO_MAXIMUM = -1;

/** @param {string} name empty for the table @param {Throughput | undefined} throughput */
const unitsOf = (name, throughput) => ({
  name,
  read: String(throughput?.ReadCapacityUnits || 5),
  write: String(throughput?.WriteCapacityUnits || 5),
});

/** @param {number | undefined} maximum */
const maximumText = (maximum) => (maximum && maximum > 0 ? String(maximum) : '');

/** @param {{table: Table, update: (members: object) => Promise<void>, close: () => void}} properties */
export function CapacityDialog({ table, update, close }) {
  const initial = {
    billing: isOnDemand(table) ? 'PAY_PER_REQUEST' : 'PROVISIONED',
    readMax: maximumText(table.OnDemandThroughput?.MaxReadRequestUnits),
    writeMax: maximumText(table.OnDemandThroughput?.MaxWriteRequestUnits),
  };
  const initialUnits = [
    unitsOf('', table.ProvisionedThroughput),
    ...(table.GlobalSecondaryIndexes ?? []).map((index) =>
      unitsOf(index.IndexName, index.ProvisionedThroughput),
    ),
  ];
  const { values, bind } = useForm(initial);
  const [units, setUnits] = useState(initialUnits);
  // UpdateTable rejects values that do not change.
  function changes() {
    const BillingMode = values.billing === initial.billing ? undefined : values.billing;
    if (values.billing === 'PAY_PER_REQUEST') {
      /** @param {'readMax' | 'writeMax'} name */
      const maximum = (name) =>
        values[name] === initial[name] ? undefined : Number(values[name]) || NO_MAXIMUM;
      const maxima = {
        MaxReadRequestUnits: maximum('readMax'),
        MaxWriteRequestUnits: maximum('writeMax'),
      };
      return {
        BillingMode,
        OnDemandThroughput: Object.values(maxima).some(Boolean) ? maxima : undefined,
      };
    }
    const changed = units.filter(
      ({ read, write }, i) =>
        BillingMode || read !== initialUnits[i].read || write !== initialUnits[i].write,
    );
    const indexes = changed
      .filter(({ name }) => name)
      .map((index) => ({
        Update: { IndexName: index.name, ProvisionedThroughput: throughputOf(index) },
      }));
    return {
      BillingMode,
      ProvisionedThroughput: changed.includes(units[0]) ? throughputOf(units[0]) : undefined,
      GlobalSecondaryIndexUpdates: indexes.length > 0 ? indexes : undefined,
    };
  }
  const submit = () => Object.values(changes()).some(Boolean) && update(changes());
  const optional = { required: false, placeholder: 'No maximum' };
  return h(
    FormDialog,
    { title: 'Change capacity', verb: 'Save', submit, close },
    selectField('Capacity mode', bind('billing'), BILLING_MODES),
    values.billing === 'PROVISIONED'
      ? units.map((row, i) => {
          const bindRow = binder(row, (changed) => setUnits(units.with(i, changed)));
          return throughputFields(bindRow('read'), bindRow('write'), row.name && `${row.name}: `);
        })
      : div(
          'row fill',
          countField('Maximum read units', bind('readMax'), optional),
          countField('Maximum write units', bind('writeMax'), optional),
        ),
  );
}
