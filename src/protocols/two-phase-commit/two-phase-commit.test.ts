import { expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { simulateFullRun } from '#/engine/runs/full-run';
import { adapt } from '#/engine/scenario/builders';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { testSpecCases } from '../spec-cases.fixture';
import { twoPhaseCommit } from '.';
import lessonScenario from './scenarios/two-phase-commit';

const lastSeat = adapt(lessonScenario, {
  knobs: { downtime: { default: 0 }, 'crash-at': { default: 300 }, 'gives-up': { default: false } },
});
const scenario = schema.parse(lastSeat);
const givesUp = { 'gives-up': true };

await testSpecCases(lastSeat, [
  ['commits without faults', {}, [], 'ok: Both committed. Nora has a room and a seat.'],
  ['aborts after a no vote', { 'hotel-full': true }, [], 'ok: Hotel voted no, so nothing is half booked.'],
  [
    'blocks while the coordinator is down',
    {},
    [[300, 'crash', 'site']],
    'degraded: Nora’s trip is open. Hotel and Airline are in doubt.',
  ],
  [
    'doesn’t call the trip open after the decision to abort',
    {},
    [
      [0, { verb: 'cut', links: [{ from: 'site', to: 'airline' }] }],
      [500, 'crash', 'hotel'],
    ],
    'degraded: Nora has no trip. Hotel is in doubt.',
  ],
  [
    'doesn’t call the trip open after the decision to commit',
    {},
    [[500, 'crash', 'airline']],
    'degraded: Site decided to commit. Airline is in doubt.',
  ],
  [
    'aborts after a restart without a decision',
    { downtime: 4 },
    [],
    'degraded: Nora has no trip. Ben waited 4.3 s for the locked seat.',
  ],
  [
    'aborts when a vote is missing',
    {},
    [[50, 'crash', 'hotel']],
    'degraded: Nora has no trip, because Hotel never voted.',
  ],
  [
    'asks for a decision that it missed while it was down',
    {},
    [[500, 'restart', 'hotel']],
    'degraded: Nora has her trip. The room was locked for 4.7 s.',
  ],
  [
    'splits the trip when one participant gives up',
    givesUp,
    [[500, 'crash', 'site']],
    'violated: wrong: Nora has a room, but her seat was sold to Ben.',
  ],
  [
    'is violated when both give up after the decision to commit',
    givesUp,
    [
      [500, { verb: 'cut', links: [{ from: 'site', to: 'hotel' }] }],
      [510, 'crash', 'site'],
    ],
    'violated: wrong: Site decided to commit, but Hotel and Airline aborted.',
  ],
  [
    'stays atomic when both give up before any decision',
    givesUp,
    [[300, 'crash', 'site']],
    'degraded: Nora has no trip. Ben waited 1.9 s for the locked seat.',
  ],
  [
    'presumes abort after the coordinator loses its log',
    {},
    [[500, 'wipe', 'site']],
    'violated: wrong: Nora has a room, but her seat was sold to Ben.',
  ],
  [
    'reports a lost commit',
    {},
    [[900, 'wipe', 'hotel']],
    'violated: wrong: Hotel lost Nora’s committed booking.',
  ],
  [
    'reports a customer without an answer',
    {},
    [[500, 'partition', 'ben']],
    'degraded: Nora has her trip. Ben got no answer.',
  ],
  ['doesn’t blame the system for a crashed customer', {}, [[600, 'crash', 'ben']], 'ok: Both committed.'],
]);

it.each([
  [{ downtime: 4, 'crash-at': 500, ...givesUp }, 'Airline gave up before “commit” arrived.'],
  [{ downtime: 4, ...givesUp }, 'Site never got two yes votes, so giving up was right by luck.'],
  [{ downtime: 4, 'crash-at': 500 }, 'The lock stayed until the restarted site’s “commit” arrived.'],
  [{ downtime: 4 }, 'The restarted site found no decision in its log, so it aborted.'],
  [{ downtime: 4, 'crash-at': 700 }, 'Both voted yes, and kept their locks until “commit” arrived.'],
])('explains the outage %j', (knobs, why) => {
  const run = simulateFullRun(scenario, twoPhaseCommit, { knobs }, []);
  expect(getResult(scenario, twoPhaseCommit, run).why).toBe(why);
});

it.each([1, 2, 5])('sends three messages for each of %i participants', (count) => {
  const ids = Array.from({ length: count }, (_, i) => `p${i}`);
  const star = schema.parse({
    ...lastSeat,
    nodes: [lastSeat.nodes[0], ...ids.map((id) => ({ id, role: 'participant' }))],
    links: ids.map((id) => ({ between: ['site', id] })),
    workload: lastSeat.workload?.slice(0, 1),
  });
  const { trace, view } = runToEnd(star, twoPhaseCommit, {});
  expect(trace.filter(({ type }) => type === 'sent')).toHaveLength(3 * count);
  expect(view.nodes.slice(1).map(({ durable }) => durable.status)).toEqual(ids.map(() => 'committed'));
});

it.each([
  ['a competing purchase', { maxLost: 0, maxCrashes: 0, workload: scenario.workload }],
  ['a duplicate', { maxLost: 0, maxCrashes: 0, maxDuplicated: 1 }],
  ['a crash of a participant', { maxLost: 0, mayCrash: scenario.nodes.slice(1, 2).map(({ id }) => id) }],
])('is atomic in every schedule with %s', (_name, bounds) => {
  const { complete, violations } = exploreScenario(scenario, twoPhaseCommit, {
    bounds,
    properties: ['no commit beside an abort'],
  });
  expect(complete).toBe(true);
  expect(violations).toEqual({});
});
