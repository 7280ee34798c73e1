/** The scene of one value on two replicas: a lamp for each copy, and beside each person the lamp that they know of. */

import type { Mark, NodePlace, Point, Scene, SceneEvent, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getRoleNodes } from '#/engine/contracts/selectors';
import type { Json, NodeView, OperationRecord } from '#/engine/sim';
import { isEqual, readCell } from '../cell';
import { getClient } from '../replica-context';
import type { RegisterMessages } from '../types';
import {
  describeWait,
  drawCaller,
  drawRegisterMessage,
  findShownCall,
  formatShort,
  getCopy,
  type Phrase,
} from './calls';
import { getCopyChange, getSentMessages } from './events';

const MAX_BARS = 4;
const HISTORY_Y = 194;

const getLamp = (value: Json) => (value === 0 ? 'lamp-off' : 'lamp-on');

/** Returns what a replica waits for, or else where its last answer to a read came from. */
function getSpeech(run: SceneRun, replica: NodeView): Phrase | null {
  const wait = describeWait(run, replica);
  if (wait) return [wait, 'waiting'];
  const sent = run
    .getRecentEntries(run.now)
    .findLast(
      (entry) =>
        entry.type === 'sent' && entry.from === replica.id && ['answer', 'rejection'].includes(entry.kind),
    );
  if (sent?.type !== 'sent' || replica.status === 'crashed') return null;
  const { kind, body } = asMessage<RegisterMessages>(sent);
  if (kind !== 'answer') return [`No reply from ${replica.id === 'A' ? 'B' : 'A'}`, 'waiting'];
  const read = run.history.operations.find(({ id, f }) => id === body.call && f === 'read');
  if (!read || sent.to !== getClient(body.call)) return null;
  const isRelayed = run.params.policy === 'leader' && replica.id !== 'A';
  if (isRelayed && read.observation?.as === 'error') return ['A answered too late', 'waiting'];
  const copy = getCopy(run, replica, body.value).value;
  if (!isRelayed && !isEqual(copy, body.value)) {
    const when = run.mark(read, false) ? 'too late' : 'later';
    return [`I got the ${formatShort(copy)} ${when}`, run.mark(read, 'plain')];
  }
  return [`${isRelayed ? 'A' : 'My copy'} said ${formatShort(body.value)}`, run.mark(read, 'plain')];
}

function drawReplica(run: SceneRun, replica: NodeView, initial: Json): Mark[] {
  const { at } = run;
  const node = replica.id;
  const { value } = getCopy(run, replica, initial);
  return [
    { type: 'body', node, tone: 'stored' },
    { type: 'text', node, at: at(node, -27, 7), text: run.getName(node), size: 16 },
    { type: 'glyph', node, at: at(node, 0, 8), glyph: getLamp(value), size: 32 },
    { type: 'text', node, at: at(node, 27, 7), text: formatShort(value), size: 20, tone: 'stored' },
  ];
}

function drawSpeech(run: SceneRun, replica: NodeView): Mark[] {
  const { at } = run;
  const node = replica.id;
  const speech = getSpeech(run, replica);
  if (!speech) return [];
  const [dx, align] = node === 'A' ? ([-56, 'start'] as const) : ([56, 'end'] as const);
  return [
    {
      type: 'token',
      node,
      at: at(node, dx, 46),
      height: 24,
      align,
      tail: at(node),
      text: speech[0],
      tone: speech[1],
      size: 15,
    },
  ];
}

/** A write without an answer may still take effect, so it never ends. */
const getEnd = ({ f, outcome, completedEntry }: OperationRecord) =>
  f === 'write' && outcome === 'unknown' ? null : completedEntry;

/** Tells whether a call returned the only write's value. That is allowed, even if a later read contradicts it. */
function returnsOnlyWrite({ history }: SceneRun, call: OperationRecord): boolean {
  const [write, ...others] = history.operations.filter(({ f }) => f === 'write');
  if (!write || others.length > 0 || call.f !== 'read' || call.outcome !== 'ok') return false;
  return isEqual(call.observation?.value ?? null, write.value);
}

/**
 * Draws a bar for each of the latest calls, and below them what a single copy could hold meanwhile. Only the order
 * of starts and ends matters, so they are spaced evenly.
 */
function drawHistory(run: SceneRun, initial: Json): Mark[] {
  const { history, getName, mark } = run;
  const calls = history.operations.slice(-MAX_BARS);
  const entries = calls
    .flatMap((call) => [call.invokedEntry, getEnd(call) ?? []].flat())
    .sort((a, b) => a - b);
  const [left, first, right] = [74, 96, 358];
  const slot = (right - first - 20) / Math.max(4, 2 * calls.length);
  const getStartX = (entry: number) => first + (entries.indexOf(entry) + 0.1) * slot;
  const getEndX = (entry: number) => getStartX(entry) + 0.8 * slot;
  const pitch = calls.length > 2 ? 21 : 28;
  const getY = (row: number) => HISTORY_Y + (row + 0.5) * pitch;
  const drawBar = (row: number, from: number, to: number) =>
    ({
      type: 'token',
      at: [from, getY(row)],
      align: 'start',
      width: to - from,
      height: pitch - 2,
      size: 15,
    }) as const;
  const drawLabel = (row: number, text: string): Mark => ({
    type: 'text',
    at: [left - 5, getY(row)],
    align: 'end',
    text,
    size: 15,
    isLight: true,
  });

  const bars = calls.flatMap((call, row): Mark[] => {
    const end = getEnd(call);
    const isRunning = call.outcome === 'open' && !run.hasEnded;
    const openEndX = isRunning ? first + (entries.length + 0.9) * slot : right;
    const to = end === null ? openEndX : getEndX(end);
    const readValue = call.outcome === 'ok' ? call.observation?.value : '?';
    const value = call.f === 'read' ? readValue : call.value;
    const text = `${call.f} ${formatShort(value ?? null)}`;
    const ownTone = call.outcome === 'ok' ? 'ok' : 'waiting';
    const tone = returnsOnlyWrite(run, call) ? ownTone : mark(call, ownTone);
    const unansweredLook = isRunning ? 'outline' : 'ghost';
    const look = call.outcome === 'ok' ? 'solid' : unansweredLook;
    return [
      drawLabel(row, getName(call.node)),
      { ...drawBar(row, getStartX(call.invokedEntry), to), text, tone, look },
    ];
  });

  const [write, ...others] = history.operations.filter(({ f }) => f === 'write');
  if (others.length > 0 || calls.length === MAX_BARS) return bars;
  const row = Math.max(2, calls.length);
  const [old, next] = [formatShort(initial), formatShort(write?.value ?? null)];
  const from = write ? getStartX(write.invokedEntry) : right + 2;
  // The write has taken effect once it has ended, or a read has returned its value.
  const proofs = calls.filter(
    (call) => write && call.outcome === 'ok' && isEqual(call.observation?.value ?? null, write.value),
  );
  const to = Math.min(right + 2, ...proofs.map((call) => getEndX(Number(call.completedEntry))));
  const drawPeriod = (start: number, end: number, text: string, value?: Json): Mark[] =>
    end > start
      ? [
          {
            ...drawBar(row, start, end),
            text,
            look: 'tint',
            tone: value === undefined ? 'plain' : 'stored',
            glyph: value !== undefined && end - start > 60 ? getLamp(value) : undefined,
          },
        ]
      : [];
  return [
    ...bars,
    drawLabel(row, 'Allowed'),
    ...drawPeriod(left, from - 2, old, initial),
    ...drawPeriod(from, to - 2, `${old} or ${next}`),
    ...drawPeriod(to, right, next, write?.value),
  ];
}

function describeClientEvent(event: SceneEvent, name: string): string | null {
  const { trigger, entries, getName } = event;
  const [sent] = getSentMessages(event);
  if (sent?.kind === 'read') return `${name} asks ${getName(sent.to)} for the value.`;
  if (sent?.kind === 'write')
    return `${name} asks ${getName(sent.to)} to write ${formatShort(sent.body.value)}.`;
  if (trigger.type === 'timer fired') return `${name} times out, and stops waiting.`;
  if (trigger.type !== 'delivered') return null;
  if (entries.some(({ type }) => type === 'late')) return `${name} has timed out, and ignores this answer.`;
  const { kind, body } = asMessage<RegisterMessages>(trigger);
  if (kind !== 'answer') return `${name} gets an error.`;
  return entries.some((entry) => entry.type === 'completed' && entry.request?.f === 'write')
    ? `${name} gets “done”: the write has ended.`
    : `${name} reads ${formatShort(body.value)}.`;
}

function describeEvent(event: SceneEvent, initial: Json): string | null {
  const { trigger, before, getName } = event;
  const node = before.nodes.find(({ id }) => id === trigger.node);
  if (!node) return null;
  if (node.role === 'client') return describeClientEvent(event, getName(node.id));
  const name = `Server ${getName(node.id)}`;
  const [sent] = getSentMessages(event);
  if (sent?.kind === 'replicate') return `${name} sends its update again.`;
  if (sent?.kind === 'forward' || sent?.kind === 'query') return `${name} asks ${getName(sent.to)}.`;
  if (trigger.type !== 'delivered') return null;
  const [old, value] = getCopyChange(event, initial).map((cell) => formatShort(readCell(cell)));
  if (trigger.kind === 'write' && !sent) return `${name} skips this write: it has applied a newer request.`;
  if (trigger.kind === 'write') return `${name} saves ${value}. It sends “done” and an update.`;
  if (old !== value) return `${name} saves ${value}.`;
  return ['read', 'forward', 'query', 'replicate', 'store'].includes(trigger.kind)
    ? `${name}’s copy says ${value}.`
    : null;
}

/** An answer may turn out to be wrong, so callers stay calm. */
const removeCheer = (mark: Mark): Mark =>
  mark.type === 'person' && mark.mood === 'pleased' ? { ...mark, mood: 'calm' } : mark;

/** @param side Points away from the middle of the stage. */
function drawPerson(run: SceneRun, node: string, side: -1 | 1): Mark[] {
  const caption = { x: run.at(node, -28 * side)[0], align: side < 0 ? 'start' : 'end' } as const;
  const call = findShownCall(run, node);
  const mark: SceneRun['mark'] = (subjects, otherwise) =>
    call && returnsOnlyWrite(run, call) ? otherwise : run.mark(subjects, otherwise);
  const marks = drawCaller({ ...run, mark }, node, run.at(node), caption).map(removeCheer);
  if (call?.outcome !== 'ok') return marks;
  const glyph = getLamp(call.observation?.value ?? null);
  const balloon = { at: run.at(node, 48 * side, -6), tail: run.at(node), width: 34, height: 36, size: 20 };
  return [...marks, { type: 'token', node, glyph, look: 'outline', alt: '', ...balloon }];
}

/**
 * Expects Alice at the replica A, which leads if there is a leader, and Bob at B.
 * @param showsHistory Draws the calls in place of the replicas' speech, for a puzzle that has no timeline.
 */
export const createLampScene = (initial: Json, showsHistory = false): Scene => ({
  size: [360, showsHistory ? 278 : 216],
  maxBend: 18,

  place() {
    const person = (at: Point): NodePlace => ({ at, shape: 'none', size: [42, 42] });
    const replica = (at: Point): NodePlace => ({ at, shape: 'database', size: [80, 52] });
    return {
      alice: person([66, 28]),
      A: replica([66, 156]),
      B: replica([294, 156]),
      bob: person([294, 28]),
    };
  },

  draw: (run) => [
    ...drawPerson(run, 'alice', -1),
    ...drawPerson(run, 'bob', 1),
    ...getRoleNodes(run.view, 'replica').flatMap((replica) => [
      ...drawReplica(run, replica, initial),
      ...(showsHistory ? [] : drawSpeech(run, replica)),
    ]),
    ...(showsHistory ? drawHistory(run, initial) : []),
  ],

  drawMessage(message, run) {
    const { kind, body } = asMessage<RegisterMessages>(message);
    const token = drawRegisterMessage(message, run);
    if (kind === 'replicate')
      return { ...token, glyph: getLamp(body.cell.versions[0]?.value ?? initial), look: 'outline' };
    const answersWrite =
      kind === 'answer' && run.history.operations.some(({ id, f }) => id === body.call && f === 'write');
    return answersWrite ? { text: 'done', tone: 'ok' } : token;
  },

  describeEvent: (event) => describeEvent(event, initial),
});
