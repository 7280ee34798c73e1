/** The scene of wasted work: the database's queue, in which a request turns hollow when its user leaves. */

import type { Mark, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { ANSWER, drawLegend, drawNote, drawText, ERROR, REQUEST } from '../service/load-marks';
import { GOODPUT_WINDOW_US, toPercent } from '../service/traffic-spec';
import { drawFaces, listEndedCalls } from './draw-users';
import { getCapacity, isAwaited } from './observe';
import type { Job, TierState } from './tier';
import type { CascadeParams } from './types';

const SAMPLE_EVERY = 6;
const ABANDONED: Token = { tone: 'waiting', look: 'outline', size: 10 };
/** The grid of the queue's dots, whose oldest is at the top right. */
const PITCH = 9.5;
const COLUMN_LENGTH = 8;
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
  const calls = listEndedCalls(run, GOODPUT_WINDOW_US);
  const served = calls.filter(({ outcome }) => outcome === 'ok').length;
  const { faces, tone } = drawFaces(run, 'users', calls);
  const text = calls.length > 0 ? `${toPercent(served, calls.length)} % served` : 'no answers';
  return [
    ...faces,
    drawText('users', run.at('users', 0, 30), 'Users', { size: 15 }),
    drawText('users', run.at('users', -20, 48), text, { size: 15, tone, align: 'start' }),
  ];
}

export const deadlinesScene: Scene = {
  size: [360, 160],
  sampleEvery: SAMPLE_EVERY,
  streamWidth: 7,

  place: () => ({
    users: { at: [24, 84], shape: 'none', size: [40, 40] },
    web: { at: [104, 83], shape: 'box', size: [40, 34] },
    database: { at: [262, 80], shape: 'box', size: [190, 114] },
  }),

  draw(run) {
    const { view, at } = run;
    const params = getRunParams<CascadeParams>(view);
    const { database, queue } = readDatabase(view);
    const waitedUs = database.monotonic - (queue[0]?.arrivedUs ?? database.monotonic);
    const capacity = getCapacity(database, params);
    const queueWidth = PITCH * Math.ceil(params.queueCapacity / COLUMN_LENGTH) + 6;
    return [
      ...drawUsers(run),
      drawText('web', at('web'), 'Web', { size: 15 }),
      drawText(node, at(node, -93, -69), 'Database', { size: 15, align: 'start' }),
      drawText(node, at(node, 93, -69), `can do ${capacity}/s`, {
        size: 15,
        align: 'end',
        tone: capacity < params.callsPerSecond ? 'waiting' : 'plain',
      }),
      drawNote(node, at(node, 40, -44), `queue for ${params.queueCapacity}`, { align: 'end' }),
      {
        type: 'token',
        node,
        at: at(node, 42 - queueWidth / 2, 9),
        width: queueWidth,
        height: PITCH * COLUMN_LENGTH + 6,
        alt: `${queue.length} queued, ${queue.filter((job) => !isAwaited(view, job)).length} of them for users who have left`,
      },
      { type: 'token', node, at: at(node, 68, 23), width: 38, height: 38 },
      drawText(node, at(node, 68, -25), `${getBusyPercent(run)} %`, { size: 15 }),
      drawNote(node, at(node, 68, -8), 'busy'),
      drawText(
        node,
        at(node, 0, 70),
        queue.length > 0 ? `oldest has waited ${(waitedUs / 1_000_000).toFixed(1)} s` : 'empty queue',
        { size: 15, tone: waitedUs > params.userTimeoutUs ? 'waiting' : 'plain' },
      ),
      ...drawLegend(
        [8, 10],
        [
          [REQUEST, 'user still waits'],
          [ABANDONED, `user left after ${params.userTimeoutUs / 1_000_000} s`],
          [null, `links show 1 in ${SAMPLE_EVERY}`],
        ],
      ),
    ];
  },

  drawQueues({ view, at }) {
    const { queue, running } = readDatabase(view);
    const getToken = (job: Job) => (isAwaited(view, job) ? REQUEST : ABANDONED);
    return [
      {
        type: 'dots',
        at: at(node, 39 - PITCH / 2, 9 - (PITCH * (COLUMN_LENGTH - 1)) / 2),
        items: queue.map(getToken),
        size: PITCH - 1.5,
        step: [0, PITCH],
        rows: { length: COLUMN_LENGTH, step: [-PITCH, 0] },
      },
      { type: 'dots', at: at(node, 68, 23), items: running.map(getToken), size: 24, step: [0, 0] },
    ];
  },

  drawMessage({ kind }) {
    if (kind === 'request') return REQUEST;
    if (kind === 'answer') return ANSWER;
    return ERROR;
  },
};
