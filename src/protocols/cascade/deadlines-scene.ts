/**
 * The scene of wasted work. A belt carries the database's queue, and each request's user waits beside it. When the user
 * leaves, the request stays on the belt, and its answer ends in a bin.
 */

import { getCrowdMoods } from '#/engine/contracts/mood';
import type { Mark, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import { getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { ANSWER, drawText, ERROR, REQUEST } from '../service/load-marks';
import { GOODPUT_WINDOW_US, toPercent } from '../service/traffic-spec';
import type { ClientState } from './client';
import { drawConveyor } from './draw-conveyor';
import { listEndedCalls } from './list-ended-calls';
import { getCapacity, isAwaited } from './observe';
import type { TierState } from './tier';
import type { CascadeParams } from './types';

const REQUESTS_PER_TILE = 10;
/** The oldest request is on the right. The belt is as long as the queue may get. */
const BELT = { right: 340, y: 156, pitch: 30 };
const ROWS = { labels: 85, users: 109, tiles: 138, footer: 172 };
/** How long a finished request stays at the database, which would otherwise flicker. */
const LINGER_US = 150 * ms;
const CROWD = ['Alice', 'Bob', 'Nora'];
/** By their place on the belt. */
const QUEUED_USERS = ['Ann', 'Ben', 'Kim', 'Leo', 'Cem', 'Ivy', 'Dan', 'Raj', 'Cleo'];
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

/** Draws the users, with the share of the calls that were answered, of those that ended lately. */
function drawUsers(run: SceneRun): Mark[] {
  const { at, view } = run;
  const calls = listEndedCalls(run, GOODPUT_WINDOW_US);
  const unserved = calls.filter(({ outcome }) => outcome !== 'ok');
  const served = calls.length - unserved.length;
  const moods = getCrowdMoods(CROWD.length, { pleased: served, annoyed: unserved.length });
  const percent = toPercent(served, calls.length);
  const tone = percent === 100 ? 'ok' : run.mark(unserved, 'failed' as const);
  const share = calls.length > 0 ? `${percent} % served` : 'no answers';
  const { userTimeoutUs } = getRunParams<CascadeParams>(view);
  return [
    ...CROWD.map(
      (name, i): Mark => ({
        type: 'person',
        node: 'users',
        name,
        mood: moods[i] ?? 'calm',
        at: at('users', 36 * (i - 1)),
        size: 40,
      }),
    ),
    drawText('users', at('users', 0, -29), `Users wait ${userTimeoutUs / second} s`, { size: 15 }),
    ...(calls.length > 0 || run.now > second
      ? [drawText('users', at('users', 0, 31), share, { size: 16, tone })]
      : []),
  ];
}

/** Draws the answers that came after their users had left, once there are any. */
function drawBin({ at, view }: SceneRun): Mark[] {
  const late = getNodeState<ClientState>(view.nodes[0])?.lateReplies ?? 0;
  if (late === 0) return [];
  return [
    {
      type: 'dots',
      at: at('users', 78, 32),
      items: Array.from({ length: Math.min(late, 5) }, () => ANSWER),
      size: 9.5,
      step: [10, 0],
      rows: { length: 3, step: [5, -8.5] },
    },
    { type: 'glyph', at: at('users', 88, 37), glyph: 'bin', size: 38 },
    drawText(undefined, at('users', 109, 30), formatCount(late, 'late answer'), { size: 15, align: 'start' }),
  ];
}

function drawDatabase(run: SceneRun): Mark[] {
  const { view, at } = run;
  const params = getRunParams<CascadeParams>(view);
  const { database } = readDatabase(view);
  const capacity = getCapacity(database, params);
  const busyPercent = getBusyPercent(run);
  const labels = [
    drawText(node, [at(node)[0], ROWS.footer], 'Database', { size: 15 }),
    drawText(node, [BELT.right - 4, ROWS.footer], `${busyPercent} % busy`, {
      size: 15,
      align: 'end',
      tone: 'stored',
      alt: `${busyPercent} % busy, can do ${capacity}/s`,
    }),
  ];
  if (params.slowdown === 1 || database.status !== 'running')
    return [...labels, { type: 'glyph', node, at: at(node, 0, 7), glyph: 'table', size: 34 }];
  const options = { size: 15, tone: 'fault', isInverse: true } as const;
  return [
    ...labels,
    { type: 'body', node, tone: 'fault', isSolid: true },
    drawText(node, at(node, 0, -3), `${params.slowdown}×`, { ...options, alt: `${params.slowdown}× slower` }),
    drawText(node, at(node, 0, 13), 'slower', { ...options, alt: '' }),
  ];
}

/** Draws the belt, and says how old its requests are, and how many of their users have left. */
function drawQueue({ view }: SceneRun): Mark[] {
  const { queueCapacity } = getRunParams<CascadeParams>(view);
  const { database, queue } = readDatabase(view);
  const waitedUs = database.monotonic - (queue[0]?.arrivedUs ?? database.monotonic);
  const gone = queue.filter((job) => !isAwaited(view, job)).length;
  const width = BELT.pitch * (Math.ceil(queueCapacity / REQUESTS_PER_TILE) + 1);
  const age = waitedUs >= 100 * ms ? `, oldest ${(waitedUs / second).toFixed(1)} s` : '';
  return [
    ...(queueCapacity > 0 ? drawConveyor(node, [BELT.right - width, BELT.y], width - BELT.pitch) : []),
    // The request that is being worked on has left the queue, so it stands on a ledge of the database.
    {
      type: 'token',
      node,
      at: [BELT.right - BELT.pitch, BELT.y],
      align: 'start',
      width: BELT.pitch + 6,
      height: 10,
      tone: 'stored',
    },
    // Free places, so that no flag stands where the users and their requests will be.
    {
      type: 'dots',
      node,
      at: [BELT.right - BELT.pitch / 2, ROWS.tiles],
      items: [null, null, null, null],
      size: BELT.pitch,
      step: [BELT.pitch - width, 0],
      rows: { length: 2, step: [0, ROWS.users - ROWS.tiles] },
    },
    drawText(node, [8, ROWS.footer], `Queue: ${queue.length} of ${queueCapacity}${age}`, {
      size: 15,
      align: 'start',
    }),
    ...(gone > 0
      ? [
          drawText(
            node,
            [BELT.right - 4, ROWS.labels],
            formatCount(gone, 'user has left', 'users have left'),
            { size: 15, align: 'end', tone: 'failed' },
          ),
        ]
      : []),
  ];
}

/** Draws the request that the database works on, and behind it one of every ten in its queue. */
function drawRequests({ view, getRecentEntries }: SceneRun): QueueMark[] {
  const { queue, running } = readDatabase(view);
  const jobs = [...running, ...queue.filter((_, i) => i % REQUESTS_PER_TILE === REQUESTS_PER_TILE / 2 - 1)];
  const hasJustWorked = () =>
    getRecentEntries(LINGER_US).some((entry) => entry.node === node && entry.type === 'timer fired');
  const hasUsers = jobs.length === 0 && hasJustWorked() ? [true] : jobs.map((job) => isAwaited(view, job));
  const mood = jobs.length > 1 ? 'waiting' : 'calm';
  return hasUsers.flatMap((hasUser, i): QueueMark[] => {
    const x = BELT.right - (i + 0.5) * BELT.pitch;
    const tile = {
      type: 'token',
      at: [x, ROWS.tiles],
      glyph: 'request',
      size: 16,
      width: BELT.pitch - 3,
      height: 24,
    } as const;
    const name = QUEUED_USERS[i % QUEUED_USERS.length] as string;
    return hasUser
      ? [
          { type: 'person', at: [x, ROWS.users], name, mood, size: 36 },
          { ...tile, tone: 'stored', look: 'solid' },
        ]
      : [
          { type: 'glyph', at: [x, ROWS.users + 3], glyph: 'cross', size: 22, tone: 'failed' },
          { ...tile, tone: 'plain', look: 'tint' },
        ];
  });
}

export const deadlinesScene: Scene = {
  size: [414, 180],
  sampleEvery: 6,
  streamWidth: 5,
  maxBend: 16,

  place: () => ({
    users: { at: [60, 36], shape: 'none', size: [116, 40] },
    web: { at: [376, 36], shape: 'box', size: [58, 48] },
    database: { at: [376, 135], shape: 'database', size: [62, 54] },
  }),

  draw: (run) => [
    ...drawUsers(run),
    ...drawBin(run),
    { type: 'glyph', node: 'web', at: run.at('web', 0, -8), glyph: 'browser', size: 25 },
    drawText('web', run.at('web', 0, 13), 'Web', { size: 15 }),
    ...drawDatabase(run),
    ...drawQueue(run),
  ],

  drawQueues: drawRequests,

  drawMessage({ kind }) {
    if (kind === 'request') return REQUEST;
    if (kind === 'answer') return ANSWER;
    return ERROR;
  },
};
