/** Sets each parameter of each scenario, and of each puzzle in the Lab, to extremes, by each route from outside. */

import fc from 'fast-check';
import { assert, describe, expect, it } from 'vitest';
import { createLabSystem, type LabSystem } from '#/course/lab/lab-system';
import { linkSavedRun } from '#/course/lab/link-saved-run';
import { getLabScenario, opensInLab } from '#/course/lab/puzzle-scenario';
import { loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import { getTrialVariant, listDefences } from '#/course/puzzles/defend';
import { readTry, setUpTry } from '#/course/puzzles/live';
import { getLiveMoveId } from '#/course/puzzles/live-moves';
import type { ProtocolModule } from '#/engine/contracts';
import { MAX_RECORDED_EVENTS, type RunSetup } from '#/engine/runs/record-run';
import { buildConfig } from '#/engine/scenario/build-config';
import type { Scalar } from '#/engine/scenario/knobs';
import { getParamRange } from '#/engine/scenario/param-range';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { assertValidVariant } from '#/engine/scenario/validate-input';
import { encodeLink } from '#/engine/share-links/codec';
import { ENGINE_VERSION, LINK_VERSION } from '#/engine/share-links/constants';
import { openLink } from '#/engine/share-links/open';
import type { RunPayload } from '#/engine/share-links/payload';
import { type Command, nodeId } from '#/engine/sim';
import { getCaseCount, testSeed } from '#/engine/sim/testing/sample.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { createStageModel } from '#/web/stage/model/stage-model';
import { loadContent } from './load-content';

/** No parameter takes one of these, whatever its type. */
const ABSURD_VALUES = [-1e10, 0.5, 1e10, 1e308, 'constructor'];
/** A handler or a scene may loop over a count. */
const MAX_COUNT = 1_000_000;
const MAX_MARKS = 2_000;

interface Target {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly system: LabSystem;
}

const puzzles = (await loadCoursePuzzles()).flatMap((loaded) =>
  loaded.module && opensInLab(loaded.puzzle) ? loaded : [],
);
const scenarios = [
  ...Object.values((await loadContent()).scenarios),
  ...puzzles.map(({ puzzle }) => getLabScenario(puzzle)),
];
const targets = await Promise.all(
  scenarios.map(async (scenario): Promise<Target> => {
    const module = await loadProtocol(scenario.protocol);
    return { scenario, module, system: createLabSystem(scenario, module) };
  }),
);

const getTarget = (name: string) => targets.find(({ scenario }) => scenario.name === name) as Target;
const set = (param: string, value: Scalar): Command => ({ verb: 'set', param, value });
const toMoveId = (command: Command, atUs = 0) =>
  getLiveMoveId({ type: 'command', command, span: { fromUs: atUs, toUs: atUs } });

function listExtremes({ scenario, module }: Target, param: string) {
  const initial = module.protocol.params[param] as Scalar;
  if (typeof initial !== 'number') return { inside: [initial], outside: ABSURD_VALUES };
  const { min, max } = getParamRange(scenario, module, param);
  const tooMany = param.endsWith('Us') ? [] : [MAX_COUNT];
  return { inside: [min, max], outside: [min - 1, max + 1, ...tooMany, true, ...ABSURD_VALUES] };
}

/** Each route returns the run that the page would show, or null if it says that it has left the value out. */
type Route = (target: Target, param: string, value: Scalar) => Promise<RunSetup | null>;

function openMoves({ system, module }: Target, ids: readonly string[]): RunSetup | null {
  const { moves, invalidIds } = readTry(system, module, ids);
  return invalidIds.length > 0 ? null : setUpTry(system, module, moves);
}

async function openHash({ scenario, module }: Target, hash: string | null): Promise<RunSetup | null> {
  const opened = await openLink(hash ?? '', { scenarios: { [scenario.name]: scenario } }, loadProtocol);
  assert(opened.ok || opened.fallback);
  const payload = opened.ok ? opened.payload : opened.fallback?.payload;
  // If the simulation fails, the page shows the scenario from its start.
  if (!payload) return { scenario, variant: {}, commands: [] };
  if (!opened.ok && opened.fallback?.description.includes('no longer applies')) return null;
  return createLabSystem(scenario, module, payload).linked?.setup ?? expect.fail('The link has no run.');
}

/** A wrong hash and digest don't stop a link, so an attacker needn't compute them. */
const openPayload = (target: Target, fields: Partial<RunPayload>) =>
  openHash(
    target,
    encodeLink({
      v: LINK_VERSION,
      engine: ENGINE_VERSION,
      scenario: target.scenario.name,
      hash: '00000000',
      digest: '00000000',
      steps: [],
      cursor: { index: 0, at: 0 },
      ...fields,
    }),
  );

const toSteps = (param: string, value: Scalar) => [{ index: 0, at: 0, command: set(param, value) }];

const ROUTES: Readonly<Record<string, Route>> = {
  'a move': async (target, param, value) => openMoves(target, [toMoveId(set(param, value))]),
  'a link’s parameter': (target, param, value) =>
    openPayload(target, { variant: { params: { [param]: value } } }),
  'a link’s script': (target, param, value) =>
    openPayload(target, { variant: { script: [{ at: 0, command: set(param, value) }] } }),
  'a link’s step': (target, param, value) => openPayload(target, { steps: toSteps(param, value) }),
  'a link of another format': (target, param, value) =>
    openPayload(target, { v: 1 as never, steps: toSteps(param, value) }),
  'a saved run': (target, param, value) =>
    openHash(target, linkSavedRun(target.scenario, target.module, { steps: toSteps(param, value) })),
};

/** Simulates, judges and draws a run. Returns why it stops early, or null. */
function show({ module }: Target, setup: RunSetup): string | null {
  const player = new Player({ ...setup, module, opening: { atUs: Infinity }, ticker: new ManualTicker() });
  expect(player.recording.frontier()).toBeLessThanOrEqual(MAX_RECORDED_EVENTS);
  expect(player.finalResult().text).not.toMatch(/NaN|Infinity|undefined/);
  expect(createStageModel(player, 'wide').marks.length).toBeLessThan(MAX_MARKS);
  return player.error;
}

it('takes a move that sets a parameter only within its range', () => {
  const wrong = targets.flatMap((target) =>
    Object.keys(target.module.protocol.params).flatMap((param) => {
      const { inside, outside } = listExtremes(target, param);
      const isTaken = (value: Scalar) =>
        readTry(target.system, target.module, [toMoveId(set(param, value))]).moves.length > 0;
      const values = [...inside.filter((value) => !isTaken(value)), ...outside.filter(isTaken)];
      return values.map((value) => `${target.scenario.name}: ${param} ${value}`);
    }),
  );
  expect(wrong.slice(0, 20)).toEqual([]);
});

it('refuses a knob outside its range, in a move, and in the variant of a link or a command line', () => {
  for (const { scenario, module, system } of targets)
    for (const value of [...ABSURD_VALUES.filter((absurd) => absurd !== 0.5), Number.NaN]) {
      const ids = [...system.knobs, ...system.extraKnobs].map(({ id }) =>
        getLiveMoveId({ type: 'setting', id, value }),
      );
      expect(readTry(system, module, ids).moves).toEqual([]);
      for (const { id } of scenario.knobs)
        expect(() => buildConfig(scenario, module, { knobs: { [id]: value } })).toThrow(`${id} is `);
    }
});

const pick = fc.noBias(fc.nat());

describe.each(Object.entries(ROUTES))('%s', (name, route) => {
  it('is refused outside the range, and has a bounded run at its ends', async () => {
    const property = fc.asyncProperty(pick, pick, pick, async (t, p, v) => {
      const target = targets[t % targets.length] as Target;
      const params = Object.keys(target.module.protocol.params);
      const param = params[p % params.length];
      fc.pre(param !== undefined);
      const { inside, outside } = listExtremes(target, param);
      const label = `${target.scenario.name}: ${param}`;
      expect(await route(target, param, outside[v % outside.length] as Scalar), label).toBeNull();
      const setup = await route(target, param, inside[v % inside.length] as Scalar);
      assert(setup, label);
      show(target, setup);
    });
    await fc.assert(property, {
      numRuns: getCaseCount(50),
      seed: testSeed + name.length,
      endOnFailure: true,
    });
  });
});

it.each([
  ['raft-3', 'electionMaxUs'],
  ['paxos-row', 'backoffUs'],
])('runs %s with the largest %s, which is the range of a draw', (name, param) => {
  const target = getTarget(name);
  const { scenario, module } = target;
  const params = { [param]: getParamRange(scenario, module, param).max };
  expect(show(target, { scenario, variant: { params }, commands: [] })).toBeNull();
});

it('stops a run that values within their ranges make huge, and says why', () => {
  const target = getTarget('network-is-reliable');
  const ids = [set('orders', 100), set('intervalUs', 1000), set('retries', 100), set('timeoutUs', 1000)];
  const setup = openMoves(target, [
    ...ids.map((command) => toMoveId(command)),
    'drop order 999999 app>kitchen',
  ]);
  assert(setup);
  expect(show(target, setup)).toBe('There are too many requests and messages to show.');
});

it('judges and draws a run that only a repair would make too large', () => {
  const target = getTarget('caches');
  const crowd: Command = { verb: 'invoke', node: nodeId('web'), op: { f: 'crowd' } };
  const crowds = Array.from({ length: 90 }, (_, i) => toMoveId(crowd, i + 1));
  const setup = openMoves(target, [toMoveId(set('crowdSize', 300)), ...crowds, 'crash web']);
  expect(show(target, setup as RunSetup)).toBeNull();
});

it('stops a run after 100 of the learner’s requests', () => {
  const target = getTarget('spectrum');
  const { node, op } = target.scenario.workload?.[0] ?? expect.fail('No call.');
  const ids = Array.from({ length: 101 }, (_, i) => toMoveId({ verb: 'invoke', node, op } as Command, i));
  expect(show(target, openMoves(target, ids) as RunSetup)).toBe('It has more than 100 requests.');
});

it.each([
  ['write', 'blue', true],
  ['write', 'constructor', false],
  ['write', '\u202e', false],
  ['write', 'W'.repeat(41), false],
  ['cas', [1, 2], true],
  ['cas', 1, false],
])('says whether a cluster takes a %s of %j: %s', (f, value, isTaken) => {
  const command: Command = { verb: 'invoke', node: nodeId('bob'), op: { f, value } };
  expect(openMoves(getTarget('raft-3'), [toMoveId(command)]) !== null).toBe(isTaken);
});

it('judges a run in which an app gets a request that is meant for a server', () => {
  const target = getTarget('network-is-reliable');
  const command: Command = { verb: 'invoke', node: nodeId('app'), op: { f: 'move' } };
  expect(show(target, openMoves(target, [toMoveId(command, 1_000)]) as RunSetup)).toBeNull();
});

it('takes the settings of every try that a puzzle can open in the Lab', () => {
  for (const { puzzle, module } of puzzles) {
    const variants =
      puzzle.kind === 'defend'
        ? listDefences(puzzle).flatMap((defence) =>
            puzzle.trials.map((trial) => getTrialVariant(puzzle, defence, trial)),
          )
        : [puzzle.variant];
    for (const variant of variants)
      expect(() => assertValidVariant(puzzle.scenario, module, variant), puzzle.id).not.toThrow();
  }
});
