// A table as a resource of Terraform's AWS provider.

import { isOnDemand } from './schema.js';
import { capacityOf, keyAttributes, quoted, unicodeEscape } from './template.js';

/** HCL lacks two of JSON's escapes, and starts a template at "${" and "%{". @param {string} text */
const hclString = (text) =>
  quoted(text).replace(
    /\\.|(?<=[$%])\{/g,
    (found) => ({ '\\b': '\\u0008', '\\f': '\\u000c', '{': unicodeEscape('{') })[found] ?? found,
  );

/** @param {unknown} value @returns {string} */
function hclValue(value) {
  if (Array.isArray(value)) return `[${value.map(hclValue).join(', ')}]`;
  return typeof value === 'string' ? hclString(value) : String(value);
}

/**
 * Lines as `terraform fmt` aligns them. Undefined arguments and empty parts are left out.
 *
 * @param {string} head
 * @param {Record<string, unknown>} members
 * @param {string[][]} parts nested blocks
 */
function block(head, members, ...parts) {
  const given = Object.entries(members).filter(([, value]) => value !== undefined);
  const width = Math.max(0, ...given.map(([name]) => [...name].length));
  const own = given.map(
    ([name, value]) => `${name}${' '.repeat(width - [...name].length)} = ${hclValue(value)}`,
  );
  const lines = [own, ...parts].flatMap((part) => (part.length > 0 ? ['', ...part] : [])).slice(1);
  return lines.length > 0 ? [`${head} {`, ...lines.map((line) => line && `  ${line}`), '}'] : [];
}

/** @param {KeySchema} schema @param {string} type */
const key = (schema, type) => schema.find(({ KeyType }) => KeyType === type)?.AttributeName;

/** @param {Table} table @param {import('./template.js').Capacity} source */
function capacity(table, source) {
  const { ProvisionedThroughput: units, OnDemandThroughput: maxima } = capacityOf(table, source);
  return {
    units: { read_capacity: units?.ReadCapacityUnits, write_capacity: units?.WriteCapacityUnits },
    maxima: block('on_demand_throughput', {
      max_read_request_units: maxima?.MaxReadRequestUnits,
      max_write_request_units: maxima?.MaxWriteRequestUnits,
    }),
  };
}

/** @param {Index} index */
const projection = ({ Projection }) => ({
  projection_type: Projection.ProjectionType,
  non_key_attributes: Projection.NonKeyAttributes,
});

/** @param {Table} table @param {Index} index */
function globalIndex(table, index) {
  const { units, maxima } = capacity(table, index);
  const keys = index.KeySchema;
  // Only recent providers have key_schema, which keys of several attributes need.
  const isSimple = new Set(keys.map(({ KeyType }) => KeyType)).size === keys.length;
  return block(
    'global_secondary_index',
    {
      name: index.IndexName,
      ...(isSimple && { hash_key: key(keys, 'HASH'), range_key: key(keys, 'RANGE') }),
      ...projection(index),
      ...units,
    },
    ...(isSimple ? [] : keys).map(({ AttributeName, KeyType }) =>
      block('key_schema', { attribute_name: AttributeName, key_type: KeyType }),
    ),
    maxima,
  );
}

/** @param {import('./template.js').Definition} definition */
export function terraform({ table, expiry, recoveryDays, tags }) {
  const { units, maxima } = capacity(table, table);
  const stream = table.StreamSpecification?.StreamEnabled ? table.StreamSpecification : undefined;
  const label = table.TableName.replace(/\./g, '_').replace(/^(?![a-z_])/i, '_');
  const lines = block(
    `resource "aws_dynamodb_table" "${label}"`,
    {
      name: table.TableName,
      billing_mode: isOnDemand(table) ? 'PAY_PER_REQUEST' : 'PROVISIONED',
      ...units,
      hash_key: key(table.KeySchema, 'HASH'),
      range_key: key(table.KeySchema, 'RANGE'),
      stream_enabled: stream && true,
      stream_view_type: stream?.StreamViewType,
      table_class: table.TableClassSummary?.TableClass,
      deletion_protection_enabled: table.DeletionProtectionEnabled || undefined,
    },
    ...keyAttributes(table).map(({ AttributeName, AttributeType }) =>
      block('attribute', { name: AttributeName, type: AttributeType }),
    ),
    ...(table.LocalSecondaryIndexes ?? []).map((index) =>
      block('local_secondary_index', {
        name: index.IndexName,
        range_key: key(index.KeySchema, 'RANGE'),
        ...projection(index),
      }),
    ),
    ...(table.GlobalSecondaryIndexes ?? []).map((index) => globalIndex(table, index)),
    maxima,
    block('ttl', expiry ? { attribute_name: expiry, enabled: true } : {}),
    block(
      'point_in_time_recovery',
      recoveryDays ? { enabled: true, recovery_period_in_days: recoveryDays } : {},
    ),
    block('server_side_encryption', table.SSEDescription ? { enabled: true } : {}),
    block('tags =', Object.fromEntries(tags.map(({ Key, Value }) => [hclString(Key), Value]))),
  );
  return `${lines.join('\n')}\n`;
}
