// A live tail of the table's stream, with old and new images side by side.

import { h } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Tail } from '../api/tail.js';
import { keyNames, keyText } from '../data/schema.js';
import { attribute, orderedEntries, sameValue } from '../data/values.js';
import { action, parameter, segments } from '../ui/controls.js';
import {
  a,
  details,
  div,
  span,
  summary,
  tableElement,
  tbody,
  td,
  th,
  thead,
  tr,
} from '../ui/dom.js';
import { counted, shortened, time } from '../ui/format.js';
import { useApi, useDialog, useLoad } from '../ui/hooks.js';
import { valueView } from '../ui/item-grid.js';
import { badge, empty, loaded } from '../ui/layout.js';
import { TextDialog } from '../ui/result-actions.js';
import { href } from '../ui/route.js';

const RECORDS_MAX = 50;
const ATTRIBUTES_MAX = 50;
const POLL_MILLIS = 500;

/** @param {Table} table @param {StreamRecord} record @param {() => void} showAll */
function recordView(table, record, showAll) {
  const { Keys, OldImage, NewImage, ApproximateCreationDateTime } = record.dynamodb;
  const names = orderedEntries({ ...OldImage, ...NewImage }, keyNames(table)).map(([name]) => name);
  const rows = names.slice(0, ATTRIBUTES_MAX).map((name) => {
    const [before, after] = [attribute(OldImage, name), attribute(NewImage, name)];
    const differs = OldImage && NewImage && !sameValue(before, after);
    return tr(
      '',
      th({ scope: 'row' }, shortened(name, 60)),
      td(differs && before ? 'removed' : '', valueView(before, 300)),
      td(differs && after ? 'added' : '', valueView(after, 300)),
    );
  });
  return details(
    { key: record.eventID, class: 'card record', open: true },
    summary(
      '',
      badge(record.eventName),
      span('value', shortened(keyText(table, Keys), 100)),
      span('note', record.userIdentity && 'by time to live, ', time(ApproximateCreationDateTime)),
    ),
    rows.length > 0 &&
      tableElement(
        'images',
        thead('', tr('', th('', 'Attribute'), th('', 'Old image'), th('', 'New image'))),
        tbody('', rows),
      ),
    div(
      'row',
      action('Show the whole record', showAll, { class: 'link' }),
      names.length > rows.length &&
        span('note', counted(names.length - rows.length, 'more attribute')),
    ),
  );
}

/** @param {{table: Table, arn: string, from: import('../ui/hooks.js').Binding}} properties */
function LiveTail({ table, arn, from }) {
  const api = useApi();
  const { element, open, close } = useDialog();
  const [frozen, freeze] = useState(/** @type {StreamRecord[] | null} */ (null));
  const state = useMemo(
    () => ({
      tail: new Tail(api, arn, from.value !== 'start'),
      newest: /** @type {StreamRecord[]} */ ([]),
      seen: 0,
      isBusy: false,
    }),
    [],
  );
  const live = useLoad(
    async () => {
      state.isBusy = false;
      await state.tail.poll((records) => {
        state.isBusy = true;
        state.seen += records.length;
        state.newest = [...records.toReversed(), ...state.newest]
          .toSorted(
            (x, y) =>
              y.dynamodb.ApproximateCreationDateTime - x.dynamodb.ApproximateCreationDateTime,
          )
          .slice(0, RECORDS_MAX);
      });
      return state.newest;
    },
    [],
    () => (state.isBusy ? 0 : POLL_MILLIS),
  );
  const records = frozen ?? live.data;
  // Comparing large images on every poll would be slow.
  const views = useMemo(
    () =>
      records?.map((record) =>
        recordView(table, record, () =>
          open(
            h(TextDialog, { title: 'Stream record', text: JSON.stringify(record, null, 2), close }),
          ),
        ),
      ),
    [records],
  );
  const shown = state.seen > RECORDS_MAX ? `; the newest ${RECORDS_MAX} are shown` : '';
  return [
    div(
      'row between',
      segments('Start', from, [
        ['', 'From now'],
        ['start', 'From the oldest record'],
      ]),
      div(
        'row',
        span('note', `${counted(state.seen, 'record')} received${shown}`),
        action(frozen ? 'Resume' : 'Pause', () => freeze(frozen ? null : state.newest)),
      ),
    ),
    loaded(live, () =>
      views?.length
        ? views
        : empty('Waiting for changes', 'Writes to the table appear here as they happen.'),
    ),
    element,
  ];
}

/** @param {import('./table.js').Tab} properties */
export function Stream({ table, parameters }) {
  const arn = table.LatestStreamArn;
  if (!arn || !table.StreamSpecification?.StreamEnabled) {
    return empty(
      'The stream is off',
      'Enable it in the ',
      a({ href: href(['tables', table.TableName, 'settings']) }, 'settings'),
      '.',
    );
  }
  const from = parameter(parameters, 'from');
  return h(LiveTail, { key: `${arn} ${from.value}`, table, arn, from });
}
