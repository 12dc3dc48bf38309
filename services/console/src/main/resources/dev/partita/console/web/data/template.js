// A table as a CloudFormation template. Names and tags are data, never template syntax.

import { indexesOf, isOnDemand } from './schema.js';

/**
 * @typedef {object} Definition what several operations report about a table
 * @property {Table & {SSEDescription?: {KMSMasterKeyArn?: string}, TableClassSummary?: {TableClass?: string}}} table
 * @property {string} [expiry] the attribute of time to live, if that is on
 * @property {number} [recoveryDays] if point-in-time recovery is on
 * @property {{Key: string, Value: string}[]} tags
 */

/** @typedef {{OnDemandThroughput?: Table['OnDemandThroughput'], ProvisionedThroughput?: Throughput}} Capacity */

/** The attributes of keys. Both tools reject others, such as those of a vector index. @param {Table} table */
export function keyAttributes(table) {
  const keys = [table, ...indexesOf(table)].flatMap((source) => source.KeySchema);
  return table.AttributeDefinitions.filter(({ AttributeName }) =>
    keys.some((key) => key.AttributeName === AttributeName),
  );
}

/** The settings of the table or an index for the table's mode. @param {Table} table @param {Capacity} source */
export function capacityOf(table, { OnDemandThroughput, ProvisionedThroughput }) {
  if (!isOnDemand(table)) {
    const { ReadCapacityUnits, WriteCapacityUnits } = ProvisionedThroughput ?? {};
    return { ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits } };
  }
  const maxima = Object.entries(OnDemandThroughput ?? {}).filter(([, units]) => units > 0);
  return { OnDemandThroughput: maxima.length > 0 ? Object.fromEntries(maxima) : undefined };
}

/** In JSON's escapes, which YAML shares, so that no reader sees a line break. @param {string} text */
export const quoted = (text) =>
  JSON.stringify(text).replace(
    /[\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff\ufffe\uffff]/g,
    unicodeEscape,
  );

/** @param {string} character */
export const unicodeEscape = (character) =>
  `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** @param {unknown} value */
function yamlScalar(value) {
  if (typeof value !== 'string') return String(value);
  if (value.includes('{{resolve:')) {
    throw new Error(`CloudFormation would take ${quoted(value)} for a reference to a secret.`);
  }
  const isPlain =
    /^[a-z][\w-]*$/i.test(value) && !/^(y|n|yes|no|on|off|true|false|null)$/i.test(value);
  return isPlain ? value : quoted(value);
}

/** Leaves out members that are undefined or empty lists. @param {object} tree @returns {string[]} */
function yamlLines(tree) {
  if (Array.isArray(tree)) {
    return tree.flatMap((element) =>
      (typeof element === 'object' ? yamlLines(element) : [yamlScalar(element)]).map(
        (line, i) => (i === 0 ? '- ' : '  ') + line,
      ),
    );
  }
  return Object.entries(tree).flatMap(([name, value]) => {
    if (value === undefined) return [];
    if (typeof value !== 'object') return [`${name}: ${yamlScalar(value)}`];
    const lines = yamlLines(value).map((line) => `  ${line}`);
    return lines.length > 0 ? [`${name}:`, ...lines] : [];
  });
}

/** @param {Index} index */
const indexOf = ({ IndexName, KeySchema, Projection }) => ({ IndexName, KeySchema, Projection });

/** @param {Definition} definition */
export function cloudFormation({ table, expiry, recoveryDays, tags }) {
  const stream = table.StreamSpecification;
  const encryption = table.SSEDescription;
  const Properties = {
    TableName: table.TableName,
    BillingMode: isOnDemand(table) ? 'PAY_PER_REQUEST' : 'PROVISIONED',
    ...capacityOf(table, table),
    AttributeDefinitions: keyAttributes(table),
    KeySchema: table.KeySchema,
    LocalSecondaryIndexes: table.LocalSecondaryIndexes?.map(indexOf),
    GlobalSecondaryIndexes: table.GlobalSecondaryIndexes?.map((index) => ({
      ...indexOf(index),
      ...capacityOf(table, index),
    })),
    StreamSpecification: stream?.StreamEnabled ? { StreamViewType: stream.StreamViewType } : {},
    TimeToLiveSpecification: expiry && { AttributeName: expiry, Enabled: true },
    PointInTimeRecoverySpecification: recoveryDays && {
      PointInTimeRecoveryEnabled: true,
      RecoveryPeriodInDays: recoveryDays,
    },
    SSESpecification: encryption && { SSEEnabled: true, SSEType: 'KMS' },
    TableClass: table.TableClassSummary?.TableClass,
    DeletionProtectionEnabled: table.DeletionProtectionEnabled || undefined,
    Tags: tags,
  };
  const id = `Table${table.TableName.replace(/(?:^|[^a-z0-9]+)([a-z0-9]?)/gi, (_, first) => first.toUpperCase())}`;
  const template = {
    AWSTemplateFormatVersion: '2010-09-09',
    Resources: { [id.slice(0, 255)]: { Type: 'AWS::DynamoDB::Table', Properties } },
  };
  return `${yamlLines(template).join('\n')}\n`;
}

/** The settings of this table that neither template has. @param {Definition} definition */
export const omitted = ({ table }) =>
  [
    table.VectorIndexes?.length && 'vector indexes',
    table.Replicas?.length && 'replicas',
    table.SSEDescription && 'the encryption key',
    !isOnDemand(table) && 'auto scaling',
    'warm throughput, resource policies, Kinesis destinations and Contributor Insights',
  ]
    .filter(Boolean)
    .join(', ');
