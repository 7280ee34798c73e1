/** The scene of wasted work: the database's queue, in which a request turns hollow when its user leaves. */

import type { Scene, Token } from '#/engine/contracts/scene';
import { getNodeState, getRunParams } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
import { ANSWER, drawLegend, drawNote, drawText, ERROR, REQUEST } from '../service/load-marks';
import { getCapacity, isAwaited } from './observe';
import { drawUsers } from './scene';
import type { Job, TierState } from './tier';
import type { CascadeParams } from './types';

const SAMPLE_EVERY = 6;
const ABANDONED: Token = { tone: 'waiting', look: 'outline', size: 10 };
const node = 'database';

function readDatabase(view: View) {
  const database = view.nodes.at(-1) as NodeView;
  const { queue = [], running = {} } = getNodeState<TierState>(database)?.pool ?? {};
  return { database, queue, running: Object.values(running) };
}

export const deadlinesScene: Scene = {
  sampleEvery: SAMPLE_EVERY,

  place: (pick) => ({
    users: { at: pick([58, 210], [180, 28]), shape: 'none', size: pick([76, 72], [52, 46]) },
    web: { at: pick([226, 210], [180, 128]), shape: 'box', size: pick([64, 64], [56, 36]) },
    database: { at: pick([552, 210], [180, 308]), shape: 'database', size: pick([396, 270], [352, 180]) },
  }),

  draw(run) {
    const { view, at, pick } = run;
    const params = getRunParams<CascadeParams>(view);
    const { database, queue } = readDatabase(view);
    const waitedUs = database.monotonic - (queue[0]?.arrivedUs ?? database.monotonic);
    const capacity = getCapacity(database, params);
    const bottom = pick(104, 66);
    return [
      ...drawUsers(run, 'users'),
      drawNote(
        'users',
        pick(at('users', 0, 100), at('users', 36, 31)),
        `leave after ${params.userTimeoutUs / 1_000_000} s`,
        {
          align: pick('middle', 'start'),
        },
      ),
      drawText('web', at('web'), 'Web'),
      drawText(node, pick(at(node, 0, -158), at(node, -168, -102)), 'Database', {
        size: 19,
        align: pick('middle', 'start'),
      }),
      {
        type: 'token',
        node,
        at: pick(at(node, -44, 6), at(node, -38, -6)),
        ...pick({ width: 284, height: 150 }, { width: 256, height: 104 }),
        alt: `${queue.length} queued, ${queue.filter((job) => !isAwaited(view, job)).length} of them for users who have left`,
      },
      ...pick([drawNote(node, at(node, -44, -84), 'queue, oldest on the right', { alt: '' })], []),
      drawText(
        node,
        pick(at(node, -44, bottom), at(node, -38, bottom)),
        queue.length > 0 ? `oldest has waited ${(waitedUs / 1_000_000).toFixed(1)} s` : 'empty queue',
        { size: pick(17, 15), tone: waitedUs > params.userTimeoutUs ? 'waiting' : 'plain' },
      ),
      { type: 'token', node, at: pick(at(node, 147, 6), at(node, 132, -6)), width: 64, height: 64 },
      drawNote(node, pick(at(node, 147, -40), at(node, 132, -50)), 'works on', { alt: '' }),
      drawNote(node, pick(at(node, 147, 56), at(node, 132, 42)), 'capacity'),
      drawText(node, pick(at(node, 147, 76), at(node, 132, 61)), `${capacity}/s`, {
        tone: capacity < params.callsPerSecond ? 'waiting' : 'plain',
      }),
      ...drawLegend(pick([22, 30], [12, 20]), [
        [REQUEST, 'user still waits'],
        [ABANDONED, 'user has left'],
        [ANSWER, 'answer'],
        [ERROR, 'rejection'],
        [null, `1 in ${SAMPLE_EVERY} shown on links`],
      ]),
    ];
  },

  drawQueues({ view, at, pick }) {
    const { queue, running } = readDatabase(view);
    const getToken = (job: Job) => (isAwaited(view, job) ? REQUEST : ABANDONED);
    return [
      {
        type: 'dots',
        at: pick(at(node, 82, -54), at(node, 78, -46)),
        items: queue.map(getToken),
        size: pick(15, 12.5),
        step: pick([0, 20], [0, 16]),
        rows: { length: pick(7, 6), step: pick([-18, 0], [-14.5, 0]) },
      },
      {
        type: 'dots',
        at: pick(at(node, 147, 6), at(node, 132, -6)),
        items: running.map(getToken),
        size: 42,
        step: [0, 0],
      },
    ];
  },

  drawMessage({ kind }) {
    if (kind === 'request') return REQUEST;
    if (kind === 'answer') return ANSWER;
    return ERROR;
  },
};
