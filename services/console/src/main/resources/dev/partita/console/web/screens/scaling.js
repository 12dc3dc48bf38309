// Auto scaling of a table and its global indexes, through Application Auto Scaling.

import { h } from 'preact';
import { isOnDemand } from '../data/schema.js';
import { action, countField } from '../ui/controls.js';
import { Confirmation, FormDialog } from '../ui/dialog.js';
import { div, span } from '../ui/dom.js';
import { number, time } from '../ui/format.js';
import { useApi, useDialog, useForm, useLoad } from '../ui/hooks.js';
import { card, listing, loaded, note } from '../ui/layout.js';

const ServiceNamespace = 'dynamodb';
const ACTIVITIES_MAX = 10;

/** @typedef {{ResourceId: string, ScalableDimension: string}} Dimension */
/** @typedef {Dimension & {MinCapacity: number, MaxCapacity: number, SuspendedState?: Record<string, boolean>}} Target */
/** @typedef {Dimension & {PolicyName: string, TargetTrackingScalingPolicyConfiguration?: {TargetValue: number}}} Policy */
/** @typedef {Dimension & {StartTime: number, Description: string, StatusCode: string, StatusMessage?: string}} Activity */
/** @typedef {{name: string, kind: 'Read' | 'Write', units?: number, id: Dimension, target?: Target, policy?: Policy}} Row */

/** The read and the write capacity of the table and of each global index. @param {Table} table @returns {Row[]} */
const rowsOf = (table) =>
  [null, ...(table.GlobalSecondaryIndexes ?? [])].flatMap((index) =>
    /** @type {const} */ (['Read', 'Write']).map((kind) => ({
      name: `${index ? `Index ${index.IndexName}` : 'Table'}: ${kind.toLowerCase()}s`,
      kind,
      units: (index ?? table).ProvisionedThroughput?.[`${kind}CapacityUnits`],
      id: {
        ResourceId: `table/${table.TableName}${index ? `/index/${index.IndexName}` : ''}`,
        ScalableDimension: `dynamodb:${index ? 'index' : 'table'}:${kind}CapacityUnits`,
      },
    })),
  );

/** @param {Dimension} a @returns {(b: Dimension) => boolean} */
const sameAs = (a) => (b) =>
  a.ResourceId === b.ResourceId && a.ScalableDimension === b.ScalableDimension;

/** A table has at most 42 targets with one policy each, so every answer fits in a page. @param {Api} api @param {Table} table */
async function load(api, table) {
  const ResourceIds = [...new Set(rowsOf(table).map(({ id }) => id.ResourceId))];
  /** @type {{ScalableTargets: Target[]}} */
  const { ScalableTargets: targets } = await api.scaling('DescribeScalableTargets', {
    ServiceNamespace,
    ResourceIds,
  });
  /** @param {string} operation @param {string} list */
  const ofTargets = async (operation, list) => {
    const pages = Array.from(new Set(targets.map(({ ResourceId }) => ResourceId)), (ResourceId) =>
      api.scaling(operation, { ServiceNamespace, ResourceId, MaxResults: ACTIVITIES_MAX }),
    );
    return (await Promise.all(pages)).flatMap((page) => page[list] ?? []);
  };
  /** @type {[Policy[], Activity[]]} */
  const [policies, activities] = await Promise.all([
    ofTargets('DescribeScalingPolicies', 'ScalingPolicies'),
    ofTargets('DescribeScalingActivities', 'ScalingActivities'),
  ]);
  const newest = activities.toSorted((a, b) => b.StartTime - a.StartTime).slice(0, ACTIVITIES_MAX);
  return { targets, policies, activities: newest };
}

/** @param {{row: Row, changed: () => void, close: () => void}} properties */
function ScalingDialog({ row: { name, kind, units = 1, id, target, policy }, changed, close }) {
  const api = useApi();
  const tracking = policy?.TargetTrackingScalingPolicyConfiguration;
  const { values, bind } = useForm({
    minimum: String(target?.MinCapacity ?? units),
    maximum: String(target?.MaxCapacity ?? 10 * units),
    percent: String(tracking?.TargetValue ?? 70),
  });
  async function submit() {
    const metric = `DynamoDB${kind}CapacityUtilization`;
    await api.scaling('RegisterScalableTarget', {
      ServiceNamespace,
      ...id,
      MinCapacity: Number(values.minimum),
      MaxCapacity: Number(values.maximum),
    });
    await api
      .scaling('PutScalingPolicy', {
        ServiceNamespace,
        ...id,
        PolicyName: policy?.PolicyName ?? `${metric}:${id.ResourceId}`.slice(0, 256),
        PolicyType: 'TargetTrackingScaling',
        // Keeps the cooldowns of a policy that another tool has made.
        TargetTrackingScalingPolicyConfiguration: {
          PredefinedMetricSpecification: { PredefinedMetricType: metric },
          ...tracking,
          TargetValue: Number(values.percent),
        },
      })
      .catch((error) => {
        error.message = `The range was saved, but not the utilization. ${error.message}`;
        throw error;
      })
      .finally(changed);
  }
  return h(
    FormDialog,
    { title: `Auto scaling. ${name}`, verb: 'Save', submit, close },
    div(
      'row fill',
      countField('Minimum units', bind('minimum')),
      countField('Maximum units', bind('maximum'), { min: values.minimum || 1 }),
      countField('Target utilization in %', bind('percent'), { min: 10, max: 90, step: 'any' }),
    ),
  );
}

/** @param {Row} row */
function rangeText({ target }) {
  if (!target) return span('note', 'Off');
  const isSuspended = Object.values(target.SuspendedState ?? {}).some(Boolean);
  return `${number(target.MinCapacity)} to ${number(target.MaxCapacity)}${isSuspended ? ' (suspended)' : ''}`;
}

/** @param {Row} row */
function utilizationText({ target, policy }) {
  const percent = policy?.TargetTrackingScalingPolicyConfiguration?.TargetValue;
  return percent ? `${number(percent)} %` : target && 'No policy';
}

/** @param {{table: Table}} properties */
function Targets({ table }) {
  const api = useApi();
  const { element, open, close } = useDialog();
  const rows = rowsOf(table);
  const state = useLoad(
    () => load(api, table),
    [rows.map((row) => row.name).join()],
    () => 10_000,
  );
  /** @param {Row} row */
  const turnOff = ({ name, id }) =>
    h(Confirmation, {
      title: `Turn off auto scaling? ${name}`,
      text: 'Its policy and scheduled actions are deleted. The capacity stays as it is now.',
      verb: 'Turn off',
      submit: () =>
        api.scaling('DeregisterScalableTarget', { ServiceNamespace, ...id }).then(state.reload),
      close,
    });
  /** @param {Row} row */
  const actions = (row) =>
    div(
      'row actions',
      action('Configure', () => open(h(ScalingDialog, { row, changed: state.reload, close })), {
        class: 'link',
        'aria-label': `Configure ${row.name}`,
      }),
      row.target &&
        action('Turn off', () => open(turnOff(row)), {
          class: 'link alert',
          'aria-label': `Turn off ${row.name}`,
        }),
    );
  return [
    loaded(state, ({ targets, policies, activities }) => [
      listing(
        rows.map((row) => ({
          ...row,
          target: targets.find(sameAs(row.id)),
          policy: policies.find(sameAs(row.id)),
        })),
        [
          ['Capacity', (row) => row.name],
          ['Units now', (row) => number(row.units)],
          ['Range', rangeText],
          ['Target utilization', utilizationText],
          ['', actions, 'narrow'],
        ],
      ),
      activities.length > 0 && [
        note('Recent activity'),
        listing(activities, [
          ['Time', (activity) => time(activity.StartTime)],
          ['Capacity', (activity) => rows.find(({ id }) => sameAs(id)(activity))?.name],
          ['Change', (activity) => activity.Description],
          [
            'Result',
            ({ StatusCode, StatusMessage }) =>
              StatusCode === 'Successful' ? StatusCode : `${StatusCode}: ${StatusMessage ?? ''}`,
          ],
        ]),
      ],
    ]),
    element,
  ];
}

/** @param {{table: Table}} properties */
export const AutoScaling = ({ table }) =>
  card(
    'Auto scaling',
    null,
    isOnDemand(table)
      ? note('A table on demand needs none. It is for provisioned capacity.')
      : h(Targets, { table }),
  );
