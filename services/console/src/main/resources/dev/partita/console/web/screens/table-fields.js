// Fields that the forms for tables and indexes share, and their members of a request.

import { draftSchema } from '../data/schema.js';
import { countField, selectField, textField } from '../ui/controls.js';
import { div } from '../ui/dom.js';

/** @typedef {import('../ui/hooks.js').Binding} Binding */

export const NAME = {
  required: true,
  pattern: '[\\w.\\-]{3,255}',
  title: '3 to 255 letters, digits, _ . or -',
};

/** @type {[string, string][]} */
export const BILLING_MODES = [
  ['PAY_PER_REQUEST', 'On demand'],
  ['PROVISIONED', 'Provisioned'],
];

/** @type {[string, string][]} */
export const STREAM_VIEWS = [
  ['NEW_AND_OLD_IMAGES', 'New and old images'],
  ['NEW_IMAGE', 'New image'],
  ['OLD_IMAGE', 'Old image'],
  ['KEYS_ONLY', 'Keys only'],
];

export const EMPTY_KEYS = { pk: '', pkType: 'S', sk: '', skType: 'S' };
export const EMPTY_INDEX = { name: '', ...EMPTY_KEYS, projection: 'ALL', included: '' };

/** @param {string} title @param {Binding} name @param {Binding} type @param {boolean} required */
export const keyFields = (title, name, type, required) =>
  div(
    'row fill',
    textField(required ? title : `${title} (optional)`, name, { required }),
    selectField(`${title} type`, type, [
      ['S', 'String'],
      ['N', 'Number'],
      ['B', 'Binary'],
    ]),
  );

/** @param {Binding} read @param {Binding} write */
export const throughputFields = (read, write, prefix = '') =>
  div(
    'row fill',
    countField(`${prefix}Read units`, read),
    countField(`${prefix}Write units`, write),
  );

/** @param {{read: string, write: string}} values */
export const throughputOf = ({ read, write }) => ({
  ReadCapacityUnits: Number(read),
  WriteCapacityUnits: Number(write),
});

/** @param {(name: keyof typeof EMPTY_INDEX) => Binding} bind @param {boolean} isLocal */
export const indexFields = (bind, isLocal) => [
  textField('Index name', bind('name'), NAME),
  !isLocal && keyFields('Index partition key', bind('pk'), bind('pkType'), true),
  keyFields('Index sort key', bind('sk'), bind('skType'), isLocal),
  selectField('Projection', bind('projection'), [
    ['ALL', 'All attributes'],
    ['KEYS_ONLY', 'Keys only'],
    ['INCLUDE', 'Keys and chosen attributes'],
  ]),
  bind('projection').value === 'INCLUDE' &&
    textField('Attributes, separated by commas', bind('included'), { required: true }),
];

/** @param {typeof EMPTY_KEYS} values */
export const keysOf = ({ pk, pkType, sk, skType }) => [
  { name: pk, type: pkType },
  { name: sk, type: skType },
];

/** @param {typeof EMPTY_KEYS} values */
export const schemaOf = (values) => draftSchema(keysOf(values)[0], keysOf(values)[1]);

/** @param {typeof EMPTY_INDEX} values */
export const indexOf = (values) => ({
  IndexName: values.name,
  KeySchema: schemaOf(values),
  Projection: {
    ProjectionType: values.projection,
    NonKeyAttributes:
      values.projection === 'INCLUDE'
        ? values.included.split(',').map((name) => name.trim())
        : undefined,
  },
});
