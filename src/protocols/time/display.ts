/** The cards of the store and of clock synchronization: each clock, and the writes that its timestamps decide. */

import {
  type Card,
  cells,
  clock,
  countdown,
  type Display,
  type DisplayRun,
  type Field,
  fields,
  fitMessage,
  type Item,
  list,
  thing,
} from '#/engine/contracts/display';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { Micros, NodeView, RequestRecord } from '#/engine/sim';
import { formatDuration, formatValue } from '#/engine/text';
import { type DisciplineState, getErrorBoundUs, getOffsetUs } from './discipline';
import { getCells, isCommitWaitTimer, type ReplicaState } from './replica';
import { isOlderWrite, isStaleRead } from './spec';
import type { Measurement } from './stopwatch';
import { formatRoundedClock } from './timestamp';
import type { Cell, Discard, TimeMessages } from './types';
import { parseWrite } from './writes';

const formatCell = ({ value, timestamp }: Cell): string =>
  `${formatValue(value)}, ${formatRoundedClock(timestamp)}`;

const formatSigned = (us: Micros): string => `${us < 0 ? '−' : ''}${formatDuration(Math.abs(us))}`;

/** Returns the stored write, and the last one that lost a comparison here. A write lost to an older one stays. */
function getWrites(node: NodeView, { history, mark }: DisplayRun): readonly Item[] {
  const stored = getCells(getNodeDisk(node))[''];
  if (!stored) return [];
  const findCall = ({ call }: Cell) => history.operations.find(({ id }) => id === call);
  const wipedAt = history.outages.findLast((outage) => outage.node === node.id && outage.isDiskLost)?.from;
  const losers = getEffects<Discard>(history, 'discard')
    .filter((effect) => effect.node === node.id && effect.at > (wipedAt ?? -1))
    .map(({ value: { kept, discarded } }): Item => {
      const [winner, loser] = [findCall(kept), findCall(discarded)];
      return winner && loser && kept.value !== discarded.value && isOlderWrite(history, winner, loser)
        ? { text: formatCell(discarded), note: 'lost', status: mark(loser, 'gone') }
        : { text: formatCell(discarded), note: 'discarded', status: 'gone' };
    });
  const loser = losers.findLast(({ status }) => status !== 'gone') ?? losers.at(-1);
  return [{ text: formatCell(stored), note: 'kept' }, ...(loser ? [loser] : [])];
}

function getOutcome(request: RequestRecord, { mark }: DisplayRun): Item {
  if (request.outcome === 'ok') return { text: 'done', status: mark(request, 'ok') };
  return { text: request.outcome === 'open' ? 'waiting' : 'no reply', status: mark(request, 'waiting') };
}

const getRequests = (node: NodeView, { history }: DisplayRun, f: string): readonly RequestRecord[] =>
  history.requests.filter((request) => request.node === node.id && request.f === f);

function getReadField(node: NodeView, { history, mark }: DisplayRun): Field {
  const read = history.operations.findLast((call) => call.node === node.id && call.f === 'read');
  if (!read) return { label: 'sees', value: '–' };
  if (read.outcome === 'open') return { label: 'sees', value: '…', status: 'waiting' };
  if (read.outcome !== 'ok') return { label: '', value: 'no reply', status: 'waiting' };
  const value = read.observation?.value ?? null;
  return {
    label: 'sees',
    value: formatValue(value),
    status: mark(read, isStaleRead(history, read) ? 'waiting' : 'plain'),
  };
}

const getTimeServerCard = (node: NodeView, { now, view }: DisplayRun): Card => ({
  icon: 'clock',
  role: 'time server',
  width: 140,
  narrowWidth: 134,
  views: [fields([{ label: 'clock', value: formatSigned(node.wall + now - view.at), isLive: true }])],
});

const getWriterCard = (node: NodeView, run: DisplayRun): Card => ({
  icon: 'user',
  width: 150,
  narrowWidth: 130,
  views: [
    cells({
      label: 'writes',
      hasNotes: true,
      items: getRequests(node, run, 'write').map((request) => {
        const { text: note, status } = getOutcome(request, run);
        return { text: formatValue(request.value), note, status };
      }),
    }),
  ],
});

const getReplicaCard = (node: NodeView, run: DisplayRun): Card => ({
  icon: 'database',
  role: 'replica',
  width: 216,
  narrowWidth: 190,
  views: [
    clock(node, run, { periodUs: 1_000_000 }),
    list({ label: 'writes and timestamps', rows: 2, items: getWrites(node, run), emptyText: 'no write yet' }),
  ],
});

const formatMessage: Display['formatMessage'] = (message) => {
  const { kind, body } = asMessage<TimeMessages>(message);
  switch (kind) {
    case 'time request':
      return 'time?';
    case 'time':
      return formatSigned(body.t1);
    case 'write':
      return `write ${formatValue(body.value)}`;
    case 'value':
      return formatValue(body.value ?? null);
    case 'gossip': {
      const [cell, ...others] = Object.values(body.cells);
      if (!cell || others.length > 0) return null;
      return fitMessage(formatCell(cell), formatValue(cell.value));
    }
    default:
      return null;
  }
};

export const storeDisplay: Display = {
  cards: {
    replica: getReplicaCard,
    time: getTimeServerCard,
    client(node, run) {
      const card = getWriterCard(node, run);
      return { ...card, views: [...card.views, fields([getReadField(node, run)])] };
    },
  },
  groundTruth({ now, history }) {
    const newest = history.operations.flatMap(parseWrite).at(-1);
    return {
      width: 176,
      narrowWidth: 164,
      views: [
        fields([
          { label: 'true time', value: formatDuration(now), isLive: true },
          { label: 'newest write', value: newest ? formatValue(newest.value) : '–' },
        ]),
      ],
    };
  },
  formatMessage,
};

/** The client that is pinned to one replica only reads. */
export const lampDisplay: Display = {
  ...storeDisplay,
  cards: {
    ...storeDisplay.cards,
    client: (node, run) =>
      node.durable.isPinned
        ? { icon: 'user', width: 108, views: [fields([getReadField(node, run)])] }
        : getWriterCard(node, run),
  },
  // The lamp follows the replica that Bob reads.
  groundTruth({ view, history, mark }) {
    const home = view.nodes.find(({ durable }) => durable.isPinned)?.durable.home;
    const stored = getCells(getNodeDisk(view.nodes.find(({ id }) => id === home)))[''];
    const newest = history.operations.flatMap(parseWrite).at(-1);
    const isOn = stored?.value === 'on';
    return {
      width: 176,
      narrowWidth: 164,
      views: [
        thing({
          glyph: isOn ? 'lamp-on' : 'lamp-off',
          text: isOn ? 'lamp is on' : 'lamp is off',
          note: newest && `Ann said “${formatValue(newest.value)}”`,
          status: stored?.value === newest?.value ? undefined : mark(newest?.op, undefined),
        }),
      ],
    };
  },
};

export const orderDisplay: Display = {
  ...storeDisplay,
  cards: {
    time: getTimeServerCard,
    replica(node, run) {
      const timer = node.timers.find(({ name }) => isCommitWaitTimer(name));
      const isAsking = Object.keys(getNodeState<ReplicaState>(node)?.awaitingTimestamp ?? {}).length > 0;
      // A commit wait covers two clocks that are each off by half of it.
      const uncertaintyUs = Number(run.params.commitWaitUs) / 2;
      const idleText = uncertaintyUs > 0 ? formatDuration(2 * uncertaintyUs) : 'none';
      return {
        icon: 'database',
        role: timer ? 'commit wait' : isAsking ? 'asks for a timestamp' : 'replica',
        width: 220,
        narrowWidth: 196,
        views: [
          clock(node, run, { periodUs: 120_000, uncertaintyUs }),
          list({ rows: 2, items: getWrites(node, run), emptyText: 'no write yet' }),
          { ...countdown('commit wait', timer, run.now, idleText), isOptional: true },
        ],
      };
    },
    client(node, run) {
      const write = getRequests(node, run, 'write').at(-1);
      const field = ((): Field => {
        if (!write) return { label: 'no write yet', value: '' };
        const { text, status } = getOutcome(write, run);
        const value =
          write.outcome === 'ok' || write.outcome === 'open'
            ? formatDuration((write.endedAt ?? run.now) - write.startedAt)
            : text;
        return { label: formatValue(write.value), value, status, isLive: write.outcome === 'open' };
      })();
      return { icon: 'server', width: 160, narrowWidth: 140, views: [fields([field])] };
    },
  },
};

export const syncDisplay: Display = {
  cards: {
    time: getTimeServerCard,
    client(node, run) {
      const last = getNodeState<{ discipline: DisciplineState }>(node)?.discipline.last;
      const measured = getRequests(node, run, 'measure').findLast(({ outcome }) => outcome === 'ok');
      const wallUs = (measured?.observation?.value as Measurement | undefined)?.wallUs;
      const estimate =
        last && `${formatSigned(-getOffsetUs(last))} ± ${formatDuration(getErrorBoundUs(last))}`;
      return {
        icon: 'server',
        width: 220,
        narrowWidth: 200,
        views: [
          clock(node, run, { periodUs: 1_000_000 }),
          fields([
            { label: 'offset', value: estimate ?? 'not measured' },
            wallUs === undefined
              ? { label: 'stopwatch', value: '–' }
              : { label: 'stopwatch', value: formatSigned(wallUs), status: run.mark(measured, 'plain') },
          ]),
        ],
      };
    },
  },
  formatMessage,
};
