/**
 * The scene of wasted work. Two bars compare how busy the database is with how many users it serves. In its queue, a
 * request turns hollow when its user leaves.
 */

import type { Mark, Mood, QueueMark, Scene, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { second } from '#/engine/units';
import { ANSWER, drawNote, drawText, ERROR, REQUEST } from '../service/load-marks';
import { GOODPUT_WINDOW_US, toPercent } from '../service/traffic-spec';
import { listEndedCalls } from './draw-users';
import { getCapacity, isAwaited } from './observe';
import type { Job, TierState } from './tier';
import type { CascadeParams } from './types';

const ABANDONED: Token = { tone: 'waiting', look: 'outline', size: 10 };
/** The grid of the queue's dots, whose oldest is at the top right. */
const QUEUE = { left: 118, right: 318, y: 126, pitch: 9.7, rows: 5 };
const WORKER = [353, 126] as const;
const BARS = { users: { left: 116, width: 108 }, database: { left: 240, width: 148 } };
const PEOPLE = ['Alice', 'Bob', 'Nora'];
const node = 'database';

function readDatabase(view: View) {
  const database = view.nodes.at(-1) as NodeView;
  const { queue = [], running = {} } = getNodeState<TierState>(database)?.pool ?? {};
  return { database, queue, running: Object.values(running) };
}

/** Returns for how much of the last second the database's only worker was busy. Its only timers are its work. */
function getBusyPercent({ view, now, getRecentEntries }: SceneRun): number {
  const windowUs = Math.min(now, 1_000_000);
  let busyUs = 0;
  let startedUs = now - windowUs;
  for (const entry of getRecentEntries(windowUs)) {
    if (entry.node !== node) continue;
    if (entry.type === 'timer set') startedUs = entry.at;
    if (entry.type === 'timer fired') busyUs += entry.at - startedUs;
  }
  if (readDatabase(view).running.length > 0) busyUs += now - startedUs;
  return busyUs && Math.round((100 * busyUs) / windowUs);
}

function drawBar(owner: keyof typeof BARS, text: string, percent: number, tone: SceneTone): Mark[] {
  const { left, width } = BARS[owner];
  const [y, height] = [9, 9];
  const bar = { type: 'token', node: owner, at: [left, y + 16], align: 'start', height } as const;
  const filled = Math.max(height, (width * percent) / 100);
  return [
    drawText(owner, [left + width, y], text, { size: 15, align: 'end', tone }),
    { ...bar, width },
    ...(percent > 0 ? [{ ...bar, width: filled, tone, look: 'solid' } as const] : []),
  ];
}

/** Draws the users, with the share of the calls that were answered, of those that ended lately. */
function drawUsers(run: SceneRun): Mark[] {
  const calls = listEndedCalls(run, GOODPUT_WINDOW_US);
  const unserved = calls.filter(({ outcome }) => outcome !== 'ok');
  const percent = toPercent(calls.length - unserved.length, calls.length);
  const tone = percent === 100 ? 'ok' : run.mark(unserved, 'waiting' as const);
  function getMood(index: number): Mood {
    if (calls.length === 0) return 'calm';
    return index < Math.round((PEOPLE.length * percent) / 100) ? 'pleased' : 'annoyed';
  }
  return [
    ...PEOPLE.map(
      (name, i): Mark => ({
        type: 'person',
        node: 'users',
        name,
        mood: getMood(i),
        at: run.at('users', 33 * (i - 1)),
        size: 42,
      }),
    ),
    drawText('users', run.at('users', 0, -31), 'Users', { size: 15 }),
    ...drawBar('users', calls.length > 0 ? `${percent} % served` : 'no answers', percent, tone),
  ];
}

/** Draws the queue's frame, and names each kind of dot in it. */
function drawQueueLabels({ view }: SceneRun): Mark[] {
  const { queueCapacity, userTimeoutUs } = getRunParams<CascadeParams>(view);
  const { database, queue } = readDatabase(view);
  const { left, right, y, pitch, rows } = QUEUE;
  const waitedUs = database.monotonic - (queue[0]?.arrivedUs ?? database.monotonic);
  const waiting = queue.filter((job) => isAwaited(view, job)).length;
  const gone = queue.length - waiting;
  const width = pitch * Math.ceil(queueCapacity / rows) + 6;
  const drawLabel = (x: number, dy: number, text: string, tone: SceneTone | undefined) =>
    drawText(node, [x, y + dy], text, { size: 14, align: 'end', tone });
  return [
    drawNote(node, [left, y - 38], `queue for ${queueCapacity}`, { align: 'start' }),
    { type: 'token', node, at: [right, y], align: 'end', width, height: pitch * rows + 6 } as const,
    queue.length > 0 &&
      drawLabel(
        right - 6,
        -38,
        `oldest: ${(waitedUs / second).toFixed(1)} s`,
        waitedUs > userTimeoutUs ? 'waiting' : 'plain',
      ),
    queue.length === 0 && drawNote(node, [right, y + 38], 'empty', { align: 'end' }),
    waiting > 0 &&
      drawLabel(
        gone > 0 ? right - 102 : right,
        38,
        formatCount(waiting, 'user waits', 'users wait'),
        REQUEST.tone,
      ),
    gone > 0 && drawLabel(right, 38, formatCount(gone, 'has left', 'have left'), ABANDONED.tone),
  ].filter((mark) => mark !== false);
}

export const deadlinesScene: Scene = {
  size: [390, 178],
  sampleEvery: 6,
  streamWidth: 7,
  maxBend: 20,

  place: () => ({
    users: { at: [54, 40], shape: 'none', size: [104, 44] },
    web: { at: [26, 134], shape: 'box', size: [46, 38] },
    database: { at: [249, 126], shape: 'box', size: [278, 100] },
  }),

  draw(run) {
    const { view, at } = run;
    const params = getRunParams<CascadeParams>(view);
    const capacity = getCapacity(readDatabase(view).database, params);
    const busyPercent = getBusyPercent(run);
    const { left, width } = BARS.database;
    return [
      ...drawUsers(run),
      drawText('web', at('web'), 'Web', { size: 15 }),
      drawText(node, [left - 10, 66], 'Database', { size: 15, align: 'start' }),
      drawText(node, [left + width, 66], `can do ${capacity}/s`, {
        size: 14,
        align: 'end',
        tone: capacity < params.callsPerSecond ? 'waiting' : 'plain',
      }),
      drawNote(node, [left, 9], 'Database', { align: 'start', alt: '' }),
      ...drawBar(node, `${busyPercent} % busy`, busyPercent, 'stored'),
      ...drawQueueLabels(run),
      drawNote(node, [WORKER[0], WORKER[1] - 38], 'works for', { alt: '' }),
      { type: 'token', node, at: WORKER, width: 60, height: 54 },
    ];
  },

  drawQueues({ view }) {
    const { queue, running } = readDatabase(view);
    const { right, y, pitch, rows } = QUEUE;
    const drawWork = (job: Job): QueueMark =>
      isAwaited(view, job)
        ? { type: 'glyph', at: WORKER, glyph: 'user', size: 34, tone: REQUEST.tone }
        : {
            type: 'token',
            at: WORKER,
            text: 'nobody',
            size: 14,
            width: 60,
            height: 54,
            tone: 'waiting',
            look: 'tint',
          };
    return [
      {
        type: 'dots',
        at: [right - 3 - pitch / 2, y - (pitch * (rows - 1)) / 2],
        items: queue.map((job) => (isAwaited(view, job) ? REQUEST : ABANDONED)),
        size: pitch - 1.5,
        step: [0, pitch],
        rows: { length: rows, step: [-pitch, 0] },
      },
      ...running.map(drawWork),
    ];
  },

  drawMessage({ kind }) {
    if (kind === 'request') return REQUEST;
    if (kind === 'answer') return ANSWER;
    return ERROR;
  },
};
