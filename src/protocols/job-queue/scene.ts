/** The scene of a job queue: the queue's visibility timeout races the worker's progress, each as a ring. */

import type { Mark, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { Entry, NodeView } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { VISIBILITY_TIMER } from './queue';
import { getWaitSeconds } from './spec';
import type { Attempt, Job, JobDisk, JobMessages } from './types';
import { WORK_TIMER, type WorkerState } from './worker';

const MAX_BOOKS = 3;
/** A try fast-forwards after this many deliveries, which only happens if the job keeps failing. */
const WATCHED_DELIVERIES = 3;

const MESSAGES: Record<keyof JobMessages, Token | null> = {
  poll: null,
  job: { text: 'job', tone: 'stored', look: 'solid', size: 15 },
  heartbeat: { glyph: 'heart', size: 24 },
  delete: { text: 'delete', tone: 'ok', look: 'solid' },
  lookup: { text: 'order?' },
  found: { text: 'found' },
  missing: { text: 'not found', tone: 'waiting' },
  print: { text: 'print', size: 15 },
  printed: { text: 'ok', tone: 'ok' },
};

/** Draws a running timer as a ring. */
function drawRing({ id, timers, status }: NodeView, name: string): Mark[] {
  const timer = timers.find((other) => other.name === name);
  if (!timer || status !== 'running') return [];
  return [{ type: 'timer', node: id, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt }];
}

function drawQueue({ at, mark, history, params }: SceneRun, queue: NodeView): Mark[] {
  const node = queue.id;
  const { status, delivery = 0 } = getNodeDisk<JobDisk>(queue).job ?? {};
  const tone = mark(getEffects<Job>(history, 'job'), status === 'visible' ? ('stored' as const) : undefined);
  const label = { type: 'text', node, size: 15 } as const;
  const timeout = formatDuration(Number(params.visibilityTimeoutUs));
  const marks: Mark[] = [
    { ...label, at: at(node), text: 'Queue', size: 16 },
    { ...label, at: at(node, 2, -54), text: `timeout ${timeout}`, isLight: true },
    {
      ...label,
      at: at(node, 2, 54),
      text: status && status !== 'dead letter' ? `job ${status}` : (status ?? 'empty'),
      tone,
    },
    ...drawRing(queue, VISIBILITY_TIMER),
  ];
  if (delivery > 1)
    marks.push({ ...label, at: at(node, 6, 73), text: `sent ${delivery} times`, tone: 'waiting' });
  return marks;
}

function drawWorker({ at, getName }: SceneRun, worker: NodeView): Mark[] {
  const node = worker.id;
  const phase = getNodeState<WorkerState>(worker)?.phase;
  const activity = phase === 'printing' ? 'waiting' : (phase ?? 'down');
  const label = { type: 'text', node, size: 15 } as const;
  const marks: Mark[] = [
    { ...label, at: at(node, 0, -12), text: node, size: 18, alt: getName(node) },
    {
      ...label,
      at: at(node, 0, 8),
      text: worker.status === 'paused' ? 'frozen' : activity,
      isLight: true,
    },
    ...drawRing(worker, WORK_TIMER),
  ];
  return phase && phase !== 'idle' ? [{ type: 'body', node, tone: 'stored' }, ...marks] : marks;
}

function drawPrinter({ at, mark, history }: SceneRun): Mark[] {
  const node = 'printer';
  const books = getEffects<Attempt>(history, 'books');
  const otherMood = books.length > 1 ? 'annoyed' : 'waiting';
  const shown = books.length > 0 ? books.slice(0, MAX_BOOKS) : [undefined];
  const tone = mark(books, books.length > 0 ? ('ok' as const) : undefined);
  const label = { type: 'text', size: 15 } as const;
  const marks: Mark[] = [
    { type: 'body', node, tone: mark(books, 'plain' as const) },
    { ...label, node, at: at(node), text: 'Printer', size: 16 },
    ...shown.map(
      (book, i): Mark => ({
        type: 'glyph',
        node,
        at: at(node, 32 * (i - (shown.length - 1) / 2) + 36, 76),
        glyph: 'book',
        size: 34,
        alt: '',
        count: book ? 1 : 0,
        tone: mark(book, undefined),
      }),
    ),
    { ...label, node, at: at(node, 36, 103), text: formatCount(books.length, 'book'), tone },
    {
      type: 'person',
      at: at(node, 66, 0),
      name: 'Ann',
      mood: books.length === 1 ? 'pleased' : otherMood,
      size: 52,
    },
    {
      ...label,
      at: at(node, 94, 45),
      align: 'end',
      text: `Ann ${books.length > 0 ? 'waited' : 'waits'} ${getWaitSeconds(history)} s`,
    },
  ];
  if (getEffects(history, 'ignored').length > 0)
    marks.push({ ...label, node, at: at(node, 36, 120), text: 'repeat ignored', isLight: true });
  return marks;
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
  size: [424, 262],
  maxBend: 14,
  place: () => ({
    queue: { at: [42, 131], shape: 'circle', size: [64, 64] },
    A: { at: [192, 41], shape: 'circle', size: [66, 66] },
    B: { at: [192, 221], shape: 'circle', size: [66, 66] },
    printer: { at: [328, 131], shape: 'circle', size: [64, 64] },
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
