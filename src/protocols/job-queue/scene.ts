/**
 * The scene of a job queue. The job is a photo, which the queue keeps locked while a worker has a copy. The visibility
 * timeout races the worker's progress, each as a ring.
 */

import type { Mark, Scene, SceneEvent, SceneRun, Token } from '#/engine/contracts/scene';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { Entry, NodeView } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { drawBelt } from '../service/load-marks';
import { VISIBILITY_TIMER } from './queue';
import { getWaitSeconds } from './spec';
import type { Attempt, Job, JobDisk, JobMessages } from './types';
import { WORK_TIMER, type WorkerState } from './worker';

const MAX_BOOKS = 3;
/** A try fast-forwards after this many deliveries, which only happens if the job keeps failing. */
const WATCHED_DELIVERIES = 3;

const JOB_TONES = {
  visible: 'stored',
  hidden: 'waiting',
  deleted: 'plain',
  'dead letter': 'failed',
} as const;
const ACTIVITIES = {
  idle: 'idle',
  'looking up': 'looking up',
  working: 'working',
  printing: 'waiting',
  down: 'down',
};

/** How each message looks on the stage. */
export const MESSAGES: Record<keyof JobMessages, Token | null> = {
  poll: null,
  job: { text: 'job', glyph: 'photo', tone: 'stored', size: 15 },
  heartbeat: { glyph: 'heart', size: 24 },
  delete: { text: 'delete', tone: 'ok', look: 'solid' },
  lookup: { text: 'order?' },
  found: { text: 'found' },
  missing: { text: 'not found', tone: 'failed' },
  print: { text: 'print', glyph: 'photo', size: 15 },
  printed: { text: 'ok', tone: 'ok' },
};

/** Draws a running timer as a ring. */
export function drawRing({ id, timers, status }: NodeView, name: string): Mark[] {
  const timer = timers.find((other) => other.name === name);
  if (!timer || status !== 'running') return [];
  return [{ type: 'timer', node: id, dueAt: timer.dueAt, fullUs: timer.dueAt - timer.setAt }];
}

function drawQueue({ at, mark, history, params }: SceneRun, queue: NodeView): Mark[] {
  const node = queue.id;
  const { status, delivery = 0 } = getNodeDisk<JobDisk>(queue).job ?? {};
  const tone = mark(getEffects<Job>(history, 'job'), status && JOB_TONES[status]);
  const label = { type: 'text', node, size: 15 } as const;
  const glyph = { type: 'glyph', node } as const;
  const taker = getEffects<Attempt>(history, 'started').at(-1)?.value.worker;
  const timeout = formatDuration(Number(params.visibilityTimeoutUs));
  const marks: (Mark | false)[] = [
    { ...label, at: at(node, 0, -25), text: 'Queue' },
    { ...label, at: at(node, 0, -66), text: `timeout ${timeout}`, isLight: true },
    ...drawBelt(node, at(node, -26, 26), 52),
    status === 'deleted' && { ...glyph, at: at(node), glyph: 'tick', size: 32, tone: 'ok' },
    (status === 'visible' || status === 'hidden') && {
      ...glyph,
      at: at(node, 0, 3),
      glyph: 'photo',
      size: 42,
    },
    status === 'hidden' && { ...glyph, at: at(node, 13, 6), glyph: 'lock', size: 30 },
    status === 'dead letter' && { ...glyph, at: at(node, 0, 2), glyph: 'bin', size: 36 },
    {
      ...label,
      at: at(node, 0, 65),
      text: status && status !== 'dead letter' ? `job ${status}` : (status ?? 'empty'),
      tone,
    },
    delivery === 1 &&
      status === 'hidden' &&
      taker !== undefined && { ...label, at: at(node, 0, 83), text: `taken by ${taker}`, isLight: true },
    delivery > 1 && { ...label, at: at(node, 0, 83), text: `sent ${delivery} times`, tone: 'waiting' },
    ...drawRing(queue, VISIBILITY_TIMER),
  ];
  return marks.filter((shown) => shown !== false);
}

/** Returns whether a worker's last attempt began, and never ended. */
const hasUnfinishedJob = ({ history }: SceneRun, worker: string) =>
  history.effects.findLast(({ node, name }) => node === worker && (name === 'started' || name === 'ended'))
    ?.name === 'started';

function drawWorker(run: SceneRun, worker: NodeView): Mark[] {
  const { at, getName, view } = run;
  const node = worker.id;
  const phase = getNodeState<WorkerState>(worker)?.phase;
  const hasJob = phase !== undefined && phase !== 'idle';
  const hasLostJob = phase === undefined && hasUnfinishedJob(run, node);
  const isHidden = getNodeDisk<JobDisk>(getRoleNodes(view, 'queue')[0]).job?.status === 'hidden';
  const activity = worker.status === 'paused' ? 'frozen' : ACTIVITIES[phase ?? 'down'];
  const picture = { type: 'glyph', node, at: at(node, 0, -12) } as const;
  // The note stands between the two workers, clear of their links.
  const note = {
    type: 'token',
    node,
    at: at(node, 0, node === 'A' ? 59 : -59),
    tail: at(node),
    size: 14,
    height: 24,
  } as const;
  const marks: (Mark | false)[] = [
    hasJob && { type: 'body', node, tone: 'stored' },
    { type: 'text', node, at: at(node, 0, 13), text: getName(node), size: 14 },
    {
      ...picture,
      glyph: hasJob || hasLostJob ? 'photo' : 'gear',
      size: hasJob || hasLostJob ? 38 : 28,
      alt: activity,
    },
    hasLostJob && { ...picture, glyph: 'cross', size: 30, tone: 'failed', alt: 'its work is lost' },
    activity === 'idle' && isHidden && { ...note, text: 'I see no job' },
    ...drawRing(worker, WORK_TIMER),
  ];
  return marks.filter((shown) => shown !== false);
}

/** Draws the printer, and below it Ann with her books. */
function drawPrinter({ at, mark, history }: SceneRun): Mark[] {
  const node = 'printer';
  const books = getEffects<Attempt>(history, 'books');
  const otherMood = books.length > 1 ? 'annoyed' : 'waiting';
  const shown = books.slice(0, MAX_BOOKS);
  const tone = mark(books, books.length > 0 ? ('ok' as const) : undefined);
  const label = { type: 'text', size: 15 } as const;
  const marks: Mark[] = [
    { type: 'glyph', node, at: at(node, 0, -11), glyph: 'printer', size: 34 },
    { ...label, node, at: at(node, 0, 16), text: 'Printer', size: 14 },
    {
      type: 'person',
      at: at(node, -8, 62),
      name: 'Ann',
      mood: books.length === 1 ? 'pleased' : otherMood,
      size: 48,
    },
    ...shown.map(
      (book, i): Mark => ({
        type: 'glyph',
        node,
        at: at(node, 15 + 12 * i, 74 - 5 * i),
        glyph: 'book',
        size: 30,
        alt: '',
        tone: mark(book, undefined),
      }),
    ),
    { ...label, node, at: at(node, 0, -48), text: formatCount(books.length, 'book'), tone },
    {
      ...label,
      at: at(node, -9, 99),
      text: `Ann ${books.length > 0 ? 'waited' : 'waits'} ${getWaitSeconds(history)} s`,
    },
  ];
  if (getEffects(history, 'ignored').length > 0)
    marks.push({ ...label, node, at: at(node, 0, -66), text: 'repeat ignored', size: 14, isLight: true });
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
    if (trigger.name === WORK_TIMER) return `Worker ${node} finishes its work.`;
    return trigger.name === 'heartbeat' ? `Worker ${node} sends a heartbeat.` : null;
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
  size: [420, 240],
  maxBend: 14,
  place: () => ({
    queue: { at: [53, 120], shape: 'circle', size: [88, 88] },
    A: { at: [210, 45], shape: 'circle', size: [77, 77] },
    B: { at: [210, 195], shape: 'circle', size: [77, 77] },
    printer: { at: [363, 120], shape: 'circle', size: [68, 68] },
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
