/** The scene of a job queue: the queue's visibility timeout races the worker's progress, each as a ring. */

import type { Mark, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { Entry, NodeView } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { VISIBILITY_TIMER } from './queue';
import type { Attempt, Job, JobDisk, JobMessages } from './types';
import { WORK_TIMER, type WorkerState } from './worker';

const MAX_BOOKS = 3;
/** A try fast-forwards after this many deliveries, which only happens if the job keeps failing. */
const WATCHED_DELIVERIES = 3;

const MESSAGES: Record<keyof JobMessages, Token | null> = {
  poll: null,
  job: { text: 'job', glyph: 'photo', tone: 'stored', size: 18 },
  heartbeat: { glyph: 'heart', size: 28 },
  delete: { text: 'delete', tone: 'ok', look: 'solid' },
  lookup: { text: 'order?' },
  found: { text: 'found' },
  missing: { text: 'not found', tone: 'waiting' },
  print: { text: 'print', glyph: 'book', size: 18 },
  printed: { text: 'ok', tone: 'ok' },
};

/** Draws a running timer as a ring, with the marks that name it. */
function drawRing({ id, timers, status }: NodeView, name: string, labels: readonly Mark[]): Mark[] {
  const timer = timers.find((other) => other.name === name);
  if (!timer || status !== 'running') return [];
  return [{ type: 'timer', node: id, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt }, ...labels];
}

function drawQueue(run: SceneRun, queue: NodeView): Mark[] {
  const { at, pick, mark, history, params } = run;
  const node = queue.id;
  const { status, delivery = 0 } = getNodeDisk<JobDisk>(queue).job ?? {};
  const tone = mark(getEffects<Job>(history, 'job'), status === 'visible' ? ('stored' as const) : undefined);
  const label = {
    type: 'text',
    node,
    size: pick(16, 14),
    align: pick('middle', 'end'),
    isLight: true,
  } as const;
  const timeout = formatDuration(Number(params.visibilityTimeoutUs));
  const isHeld = status === 'visible' || status === 'hidden';
  const marks: (Mark | false)[] = [
    { type: 'text', node, at: at(node, 0, pick(-46, -34)), text: 'Queue', size: pick(20, 16) },
    isHeld && {
      type: 'token',
      node,
      at: at(node),
      text: 'job',
      glyph: 'photo',
      size: pick(22, 16),
      tone,
      look: status === 'hidden' ? 'ghost' : 'tint',
    },
    {
      type: 'text',
      node,
      at: at(node, 0, isHeld ? pick(42, 32) : 6),
      text: status === 'deleted' ? 'job deleted' : (status ?? 'empty'),
      size: pick(18, 15),
      tone,
    },
    ...drawRing(queue, VISIBILITY_TIMER, [
      { ...label, at: at(node, pick(0, -74), pick(-130, -30)), text: 'visibility' },
      { ...label, at: at(node, pick(0, -74), pick(-110, -12)), text: `timeout: ${timeout}` },
    ]),
    isHeld &&
      queue.status === 'running' &&
      delivery > (status === 'hidden' ? 1 : 0) && {
        type: 'token',
        node,
        tail: at(node),
        tone: 'waiting',
        size: pick(20, 14),
        at: at(node, pick(219, 0), pick(-4, 98)),
        text: status === 'hidden' ? `${pick('Time’s up. ', '')}Delivery ${delivery}.` : 'Time’s up.',
      },
  ];
  return marks.filter((shown) => shown !== false);
}

function drawWorker({ at, pick, getName }: SceneRun, worker: NodeView): Mark[] {
  const node = worker.id;
  const phase = getNodeState<WorkerState>(worker)?.phase;
  const isBusy = phase !== undefined && phase !== 'idle';
  const text = phase === 'printing' ? 'waiting' : (phase ?? 'down');
  const side = node === 'A' ? -1 : 1;
  const labelAt = at(node, pick(108, 12 * side), pick(36 * side, -68));
  const body: Mark[] = [
    { type: 'body', node, tone: 'stored' },
    { type: 'glyph', node, at: at(node, 0, 1), glyph: 'photo', size: pick(42, 28), alt: 'has the job' },
  ];
  return [
    ...(isBusy ? body : []),
    {
      type: 'text',
      node,
      at: at(node, 0, isBusy ? pick(-31, -22) : -12),
      text: getName(node),
      size: pick(17, 14),
    },
    {
      type: 'text',
      node,
      at: at(node, 0, isBusy ? pick(33, 24) : 12),
      text,
      size: pick(16, 14),
      isLight: true,
    },
    ...drawRing(worker, WORK_TIMER, [
      { type: 'text', node, at: labelAt, text: 'work left', size: pick(16, 14), isLight: true },
    ]),
  ];
}

function drawPrinter({ at, pick, mark, history }: SceneRun): Mark[] {
  const node = 'printer';
  const books = getEffects<Attempt>(history, 'books');
  const shown = books.slice(0, MAX_BOOKS);
  const size = pick(shown.length > 2 ? 50 : 72, 48);
  const getPlace = (i: number) => at(node, (i - (Math.max(1, shown.length) - 1) / 2) * size + pick(0, 56), 0);
  const tone = mark(books, books.length > 0 ? ('ok' as const) : undefined);
  const note = getEffects(history, 'ignored').length > 0 ? 'repeat ignored' : 'Ann ordered 1';
  const text = { type: 'text', node, size: pick(20, 16) } as const;
  return [
    { type: 'body', node, tone: mark(books, 'plain' as const) },
    { ...text, at: at(node, pick(0, -76), pick(-66, -24)), text: 'Printer' },
    ...(shown.length > 0 ? shown : [undefined]).map(
      (book, i): Mark => ({
        type: 'glyph',
        node,
        at: getPlace(i),
        glyph: 'book',
        size,
        alt: '',
        count: book ? 1 : 0,
        tone: mark(book, undefined),
      }),
    ),
    { ...text, at: at(node, pick(0, -76), pick(52, 0)), text: formatCount(books.length, 'book'), tone },
    { ...text, at: at(node, pick(0, -76), pick(76, 22)), text: note, size: 14, isLight: true },
  ];
}

function omitRepetition(trace: readonly Entry[]): readonly Entry[] {
  const last = trace.filter((entry) => entry.type === 'sent' && entry.kind === 'job')[WATCHED_DELIVERIES];
  return last ? trace.filter(({ id }) => id < last.id) : trace;
}

function describeEvent({ trigger, entries }: SceneEvent): string | null {
  const { node } = trigger;
  if (trigger.type === 'timer fired') {
    if (trigger.name === VISIBILITY_TIMER) return 'The queue’s timeout runs out.';
    if (trigger.name === WORK_TIMER) return `${node} finishes its work.`;
    return trigger.name === 'heartbeat' ? `${node} sends a heartbeat.` : null;
  }
  if (trigger.type !== 'delivered') return null;
  const hasWritten = entries.some(({ type }) => type === 'persisted');
  if (trigger.kind === 'job') return `The queue gives the job to ${node}.`;
  if (trigger.kind === 'print')
    return hasWritten ? 'The printer prints a book.' : 'The printer ignores the repeat.';
  if (trigger.kind === 'delete')
    return hasWritten ? 'The queue deletes the job.' : 'The job is already gone.';
  if (trigger.kind !== 'heartbeat') return null;
  return entries.some(({ type }) => type === 'timer set')
    ? 'The queue restarts its timeout, and keeps the job hidden.'
    : 'This heartbeat is too late, so the queue ignores it.';
}

export const bookScene: Scene = {
  place: (pick) => ({
    queue: { at: pick([104, 200], [180, 68]), shape: 'circle', size: pick([164, 164], [116, 116]) },
    A: { at: pick([390, 80], [56, 206]), shape: 'circle', size: pick([124, 124], [92, 92]) },
    B: { at: pick([390, 304], [304, 206]), shape: 'circle', size: pick([124, 124], [92, 92]) },
    printer: { at: pick([662, 200], [180, 356]), shape: 'box', size: pick([168, 190], [270, 80]) },
  }),
  draw: (run) => [
    ...getRoleNodes(run.view, 'queue').flatMap((queue) => drawQueue(run, queue)),
    ...getRoleNodes(run.view, 'worker').flatMap((worker) => drawWorker(run, worker)),
    ...drawPrinter(run),
  ],
  drawMessage: ({ kind }) => MESSAGES[kind as keyof JobMessages],
  describeEvent,

  omitRepetition,
};
