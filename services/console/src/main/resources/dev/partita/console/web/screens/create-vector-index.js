// The dialog that adds a vector index to a table.

import { h } from 'preact';
import { draftDefinitions } from '../data/schema.js';
import { action, countField, selectField, textField } from '../ui/controls.js';
import { FormDialog } from '../ui/dialog.js';
import { div } from '../ui/dom.js';
import { binder, useForm } from '../ui/hooks.js';
import { note } from '../ui/layout.js';
import { NAME, keyFields, projectionFields, projectionOf } from './table-fields.js';

const EMPTY = {
  name: '',
  attribute: '',
  dimensions: '',
  distance: 'COSINE',
  hash: '',
  hashType: 'S',
  filters: /** @type {import('../data/schema.js').KeyDraft[]} */ ([]),
  projection: 'ALL',
  included: '',
};

/** The members of UpdateTable. @param {Table} table @param {typeof EMPTY} values */
function membersOf(table, values) {
  const elements = [
    { name: values.hash, type: values.hashType, role: 'HASH' },
    ...values.filters.map((filter) => ({ ...filter, role: 'INLINE_FILTER' })),
  ].filter(({ name }) => name);
  const existing = table.AttributeDefinitions.map((key) => ({
    name: key.AttributeName,
    type: key.AttributeType,
  }));
  const schema = elements.map(({ name, role }) => ({
    AttributeName: name,
    SearchSchemaElementType: role,
  }));
  const Create = {
    IndexName: values.name,
    VectorAttribute: { AttributeName: values.attribute },
    Dimensions: Number(values.dimensions),
    DistanceFunction: values.distance,
    SearchSchema: schema.length > 0 ? schema : undefined,
    Projection: projectionOf(values),
  };
  return {
    AttributeDefinitions: draftDefinitions([...existing, ...elements]),
    VectorIndexUpdates: [{ Create }],
  };
}

/** @param {{table: Table, update: (members: object) => Promise<void>, close: () => void}} properties */
export function CreateVectorIndex({ table, update, close }) {
  const { values, set, bind } = useForm(EMPTY);
  /** @param {typeof values.filters} filters */
  const setFilters = (filters) => set({ ...values, filters });
  return h(
    FormDialog,
    {
      title: 'Create vector index',
      verb: 'Create',
      submit: () => update(membersOf(table, values)),
      close,
    },
    textField('Index name', bind('name'), NAME),
    div(
      'row fill',
      textField('Vector attribute', bind('attribute'), { required: true }),
      countField('Dimensions', bind('dimensions')),
      selectField('Distance', bind('distance'), [
        ['COSINE', 'Cosine'],
        ['EUCLIDEAN', 'Euclidean'],
        ['DOT_PRODUCT', 'Dot product'],
      ]),
    ),
    keyFields('Partition attribute', bind('hash'), bind('hashType'), false),
    values.filters.map((filter, i) => {
      const bindFilter = binder(filter, (changed) => setFilters(values.filters.with(i, changed)));
      const remove = action('Remove', () => setFilters(values.filters.toSpliced(i, 1)));
      return keyFields(
        `Filter attribute ${i + 1}`,
        bindFilter('name'),
        bindFilter('type'),
        true,
        remove,
      );
    }),
    div(
      'row',
      action(
        'Add filter attribute',
        () => setFilters([...values.filters, { name: '', type: 'S' }]),
        { class: 'link' },
      ),
    ),
    note(
      'Every search must name a value of the partition attribute, and may name one of each filter attribute.',
    ),
    projectionFields(bind('projection'), bind('included')),
  );
}
