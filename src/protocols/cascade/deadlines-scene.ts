/**
 * The scene of wasted work. A belt carries the database's queue, in which each user holds their request. When the user
 * leaves, the request stays on the belt, and its answer ends in a bin.
 */

import { getCrowdMoods } from '#/engine/contracts/mood';
import type { Mark, QueueMark, Scene, SceneRun } from '#/engine/contracts/scene';
import { getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { ANSWER, drawBelt, drawText, ERROR, REQUEST } from '../service/load-marks';
import { GOODPUT_WINDOW_US, toPercent } from '../service/traffic-spec';
import type { ClientState } from './client';
import { DATABASE_WIDTH, drawDatabase } from './draw-database';
import { listEndedCalls } from './list-ended-calls';
import { getCapacity, isAwaited } from './observe';
import type { TierState } from './tier';
import type { CascadeParams } from './types';

const REQUESTS_PER_TILE = 15;
/** The oldest request is on the right. */
const BELT = { left: 126, right: 342, slots: 8 };
const BELT_WIDTH = BELT.right - BELT.left;
const PITCH = BELT_WIDTH / BELT.slots;
const ROWS = { labels: 80, belt: 140, footer: 158 };
/** How long a finished request stays at the database, which would otherwise flicker. */
const LINGER_US = 150 * ms;
const CROWD = ['Alice', 'Bob', 'Nora'];
/** By their place on the belt. */
const QUEUED_USERS = ['Ann', 'Ben', 'Kim', 'Leo', 'Cem', 'Ivy', 'Dan', 'Raj'];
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
  const tone = percent === 100 ? 'ok' : 'failed';
  const share = calls.length > 0 ? `${percent} % served` : 'no answers';
  const { userTimeoutUs } = getRunParams<CascadeParams>(view);
  return [
    ...CROWD.map(
      (name, i): Mark => ({
        type: 'person',
        node: 'users',
        name,
        mood: moods[i] ?? 'calm',
        at: at('users', 32 * (i - 1)),
        size: 40,
      }),
    ),
    drawText('users', at('users', 60, -8), `Users wait ${userTimeoutUs / second} s`, {
      size: 15,
      align: 'start',
    }),
    ...(calls.length > 0 || run.now > second
      ? [drawText('users', at('users', 60, 11), share, { size: 16, align: 'start', tone })]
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
      at: at('users', 196, 0),
      items: Array.from({ length: Math.min(late, 5) }, () => ANSWER),
      size: 9.5,
      step: [10, 0],
      rows: { length: 3, step: [5, -8.5] },
    },
    { type: 'glyph', at: at('users', 206, 5), glyph: 'bin', size: 38 },
    drawText(undefined, at('users', 227, 6), formatCount(late, 'late answer'), { size: 15, align: 'start' }),
  ];
}

function drawWork(run: SceneRun): Mark[] {
  const { view } = run;
  const params = getRunParams<CascadeParams>(view);
  const { database } = readDatabase(view);
  const capacity = getCapacity(database, params);
  const busyPercent = getBusyPercent(run);
  const x = BELT.right + DATABASE_WIDTH / 2;
  const isSlow = params.slowdown > 1 && database.status === 'running';
  const speed = { words: [`${params.slowdown}×`, 'slower'], tone: 'fault' } as const;
  return [
    ...drawDatabase([x, ROWS.belt], undefined, isSlow ? speed : undefined),
    drawText(node, [x, ROWS.belt - 57], `${busyPercent} %`, {
      size: 17,
      tone: 'stored',
      alt: `${busyPercent} % busy, can do ${capacity}/s`,
    }),
    drawText(node, [x, ROWS.belt - 40], 'busy', { size: 14, tone: 'stored', alt: '' }),
  ];
}

/** Draws the belt, and says how old its requests are, and how many of their users have left. */
function drawQueue({ view }: SceneRun): Mark[] {
  const { queueCapacity } = getRunParams<CascadeParams>(view);
  const { database, queue } = readDatabase(view);
  const waitedUs = database.monotonic - (queue[0]?.arrivedUs ?? database.monotonic);
  const gone = queue.filter((job) => !isAwaited(view, job)).length;
  const age = waitedUs >= 100 * ms ? `, oldest ${(waitedUs / second).toFixed(1)} s` : '';
  return [
    ...drawBelt(node, [BELT.left, ROWS.belt], BELT_WIDTH),
    // Free places, so that no flag stands where the users and their requests will be.
    {
      type: 'dots',
      node,
      at: [BELT.left + 20, ROWS.belt - 26],
      items: [null, null],
      size: 40,
      step: [BELT_WIDTH - 40, 0],
    },
    drawText(node, [BELT.left, ROWS.footer], `Queue: ${queue.length} of ${queueCapacity}${age}`, {
      size: 14,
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

/** Draws the request that the database works on, and behind it a sample of its queue. */
function drawRequests({ view, getRecentEntries }: SceneRun): QueueMark[] {
  const { queue, running } = readDatabase(view);
  const jobs = [
    ...running,
    ...queue.filter((_, i) => i % REQUESTS_PER_TILE === Math.floor(REQUESTS_PER_TILE / 2)),
  ];
  const hasJustWorked = () =>
    getRecentEntries(LINGER_US).some((entry) => entry.node === node && entry.type === 'timer fired');
  const hasUsers = jobs.length === 0 && hasJustWorked() ? [true] : jobs.map((job) => isAwaited(view, job));
  return hasUsers.slice(0, BELT.slots).flatMap((hasUser, i): QueueMark[] => {
    const x = BELT.right - (i + 0.5) * PITCH;
    const tile = {
      type: 'token',
      at: [x, ROWS.belt - 16],
      glyph: 'request',
      size: 14,
      width: 24,
      height: 20,
    } as const;
    if (!hasUser)
      return [
        { type: 'glyph', at: [x, ROWS.belt - 39], glyph: 'cross', size: 22, tone: 'failed' },
        { ...tile, tone: 'plain', look: 'tint' },
      ];
    // Without a queue, no user waits long enough to notice.
    if (jobs.length <= 1) return [{ ...tile, tone: 'stored', look: 'solid' }];
    return [
      { type: 'person', at: [x, ROWS.belt - 27], name: QUEUED_USERS[i] as string, mood: 'waiting', size: 42 },
      { type: 'glyph', at: [x, ROWS.belt - 12], glyph: 'mail', size: 18 },
    ];
  });
}

export const deadlinesScene: Scene = {
  size: [418, 172],
  sampleEvery: 6,
  streamWidth: 5,
  maxBend: 16,

  place: () => ({
    users: { at: [53, 26], shape: 'none', size: [104, 44] },
    web: { at: [53, ROWS.belt], shape: 'box', size: [60, 54] },
    database: {
      at: [(BELT.left + BELT.right + DATABASE_WIDTH) / 2, ROWS.belt],
      shape: 'none',
      size: [BELT_WIDTH + DATABASE_WIDTH, 58],
    },
  }),

  draw: (run) => [
    ...drawUsers(run),
    ...drawBin(run),
    { type: 'glyph', node: 'web', at: run.at('web', 0, -8), glyph: 'browser', size: 25 },
    drawText('web', run.at('web', 0, 13), 'Web', { size: 15 }),
    ...drawWork(run),
    ...drawQueue(run),
  ],

  drawQueues: drawRequests,

  drawMessage({ kind }) {
    if (kind === 'request') return REQUEST;
    if (kind === 'answer') return ANSWER;
    return ERROR;
  },
};
