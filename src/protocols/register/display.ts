/** The cards of the plain register and the price: each replica's copy, and what each client was told. */

import {
  cells,
  type Display,
  type DisplayRun,
  fields,
  fitMessage,
  type Item,
  meter,
  thing,
} from '#/engine/contracts/display';
import { asMessage, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { Json, NodeView, OperationRecord } from '#/engine/sim';
import { formatDuration, formatValue } from '#/engine/text';
import { type Cell, createCell, readCell } from './cell';
import { formatCell } from './describe';
import { findMissedWrite } from './spec';
import { getCells } from './stored-cells';
import type { RegisterMessages, ReplicaState } from './types';

const getCalls = (node: string, { history }: DisplayRun): readonly OperationRecord[] =>
  history.operations.filter((call) => call.node === node);

/** True if a read that returned `value` missed a confirmed write. Without `read`, if one would miss it now. */
function isStale({ history }: DisplayRun, value: Json, read?: OperationRecord): boolean {
  const writes = history.operations.filter(({ f }) => f === 'write');
  return findMissedWrite(writes, value, read) !== undefined;
}

const formatResult = (value: Json): string => [value].flat().map(formatValue).join(' or ');

/** Returns a call's operand or result, or the reason why it has none. */
function describeCall(call: OperationRecord, run: DisplayRun): Item {
  const { f, value, outcome, observation } = call;
  if (outcome === 'open' && !run.hasEnded)
    return { text: f === 'read' ? '…' : formatValue(value), status: 'waiting' };
  if (outcome !== 'ok')
    return { text: observation?.as === 'error' ? 'error' : 'no reply', status: 'waiting' };
  if (f !== 'read')
    return {
      text: `${run.mark(call, false) ? 'lost ' : ''}${formatValue(value)}`,
      status: run.mark(call, 'ok'),
    };
  const result = observation?.value ?? null;
  return {
    text: `${isStale(run, result, call) ? 'stale ' : ''}${formatResult(result)}`,
    status: run.mark(call, 'ok'),
  };
}

/** Shows a client's last call. An earlier call that went wrong stays in view, before the arrow. */
function getLastCallField(node: NodeView, run: DisplayRun) {
  const calls = getCalls(node.id, run);
  const last = calls.at(-1);
  if (!last) return { label: 'no call yet', value: '' };
  const call = calls.findLast((other) => run.mark(other, false)) ?? last;
  const { text, status } = describeCall(call, run);
  if (call === last) return { label: call.f, value: text, status };
  const earlier = formatResult(call.observation?.value ?? call.value);
  return { label: '', value: `${earlier} → ${describeCall(last, run).text}`, status };
}

function getCopyField(label: string, cell: Cell, run: DisplayRun) {
  return isStale(run, readCell(cell))
    ? { label: `old ${label}`, value: formatCell(cell), status: 'waiting' as const, isLarge: true }
    : { label, value: formatCell(cell), isLarge: true };
}

const messages: Pick<Display, 'formatMessage' | 'isRefusal'> = {
  formatMessage(message) {
    const { kind, body } = asMessage<RegisterMessages>(message);
    if ('cell' in body)
      return fitMessage(`${kind === 'value' ? 'has' : 'store'} ${formatCell(body.cell)}`, kind);
    if ('f' in body)
      return body.f === 'read' ? 'read' : fitMessage(`${body.f} ${formatValue(body.value)}`, body.f);
    if (kind === 'answer') return fitMessage(`ok: ${formatResult(body.value)}`, 'ok');
    if (kind === 'query') return 'query';
    return kind === 'rejection' ? 'error' : 'stored';
  },
  isRefusal: ({ kind }) => kind === 'rejection',
};

/** The cards are small enough for seven replicas. */
export const createRegisterDisplay = (initial: Json): Display => ({
  cards: {
    replica(node, { view }) {
      const state = getNodeState<ReplicaState>(node);
      const round = Object.values(state?.rounds ?? {}).at(-1);
      const majority = Math.floor(getRoleNodes(view, 'replica').length / 2) + 1;
      const value = Object.values(getCells(node)).map(formatCell).join(', ') || formatValue(initial);
      return {
        icon: 'database',
        isLeader: state?.isLeader ?? false,
        width: 108,
        narrowWidth: 100,
        views: [
          fields([{ label: 'value', value }]),
          fields([
            round
              ? {
                  label: round.phase === 'querying' ? 'query' : 'store',
                  value: `${round.responders.length} of ${majority}`,
                  status: 'waiting',
                }
              : { label: state ? 'idle' : '', value: '' },
          ]),
        ],
      };
    },
    client: (node, run) => ({ icon: 'user', width: 116, views: [fields([getLastCallField(node, run)])] }),
  },
  ...messages,
});

const getLamp = (value: Json) => (value === 0 ? 'lamp-off' : 'lamp-on');

/** Draws the value as a lamp, which is off at 0: as each copy has it, and as each client wrote or read it. */
export const createLampDisplay = (initial: Json): Display => ({
  cards: {
    replica(node, run) {
      const cell = getCells(node)[''] ?? createCell(initial);
      const isOld = isStale(run, readCell(cell));
      return {
        icon: 'database',
        role: 'replica',
        isLeader: getNodeState<ReplicaState>(node)?.isLeader ?? false,
        width: 200,
        narrowWidth: 150,
        views: [
          thing({
            glyph: getLamp(readCell(cell)),
            text: formatCell(cell),
            note: isOld ? 'old value' : 'value',
            status: isOld ? 'waiting' : 'plain',
          }),
        ],
      };
    },
    client(node, run) {
      const calls = getCalls(node.id, run);
      // A call that went wrong stays in view.
      const call = calls.findLast((other) => run.mark(other, false)) ?? calls.at(-1);
      const value = call?.f === 'read' ? call.observation?.value : call?.value;
      return {
        icon: 'user',
        role: 'client',
        width: 200,
        narrowWidth: 150,
        views: [
          thing({
            glyph: getLamp(value ?? 0),
            count: call?.outcome === 'ok' ? 1 : 0,
            ...(call ? { ...describeCall(call, run), note: call.f } : { text: '–', note: 'no call yet' }),
          }),
        ],
      };
    },
  },
  ...messages,
});

/** Returns a replica's quorum for the last call of its client, and how many copies have replied. */
function getQuorum(node: NodeView, run: DisplayRun) {
  const { view, params } = run;
  const client = getRoleNodes(view, 'client').find(({ id }) =>
    view.links.some(({ from, to }) => from === id && to === node.id),
  );
  const call = client && getCalls(client.id, run).at(-1);
  if (!call) return { label: 'quorum', size: 0, replies: 0 };
  const size = Number(call.f === 'read' ? params.readQuorum : params.writeQuorum);
  const isAnswered =
    call.outcome === 'ok' || view.messages.some(({ from, kind }) => from === node.id && kind === 'answer');
  const round = getNodeState<ReplicaState>(node)?.rounds[call.id];
  if (!isAnswered && !round) return { label: 'quorum', size: 0, replies: 0 };
  const replies = round?.responders.length ?? size;
  return { label: `${call.f === 'read' ? 'R' : 'W'} = ${size}`, size, replies };
}

export const createPriceDisplay = (initial: Json): Display => ({
  cards: {
    replica(node, run) {
      const { label, size, replies } = getQuorum(node, run);
      const items = Array.from(
        { length: size },
        (_, i): Item => ({ text: `${i + 1}`, status: i < replies ? 'plain' : 'waiting' }),
      );
      return {
        icon: 'database',
        role: 'replica',
        width: 170,
        narrowWidth: 120,
        views: [
          fields([getCopyField('price', getCells(node)[''] ?? createCell(initial), run)]),
          cells({ label, items, minCells: 3 }),
        ],
      };
    },
    client(node, run) {
      const call = getCalls(node.id, run).at(-1);
      const waitedUs = call ? (call.completedAt ?? run.now) - call.invokedAt : 0;
      const text = call ? formatDuration(waitedUs) : '–';
      const status = call?.outcome === 'open' ? 'waiting' : 'plain';
      return {
        icon: 'user',
        width: 170,
        narrowWidth: 120,
        views: [
          fields([getLastCallField(node, run)]),
          meter({ label: 'waited', text, value: waitedUs, max: 250_000, status }),
        ],
      };
    },
  },
  ...messages,
});
