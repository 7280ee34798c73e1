import { expect, it } from 'vitest';
import { applyEdits } from './attempts.fixture';
import { getWorkload } from './exercise-run';
import { host, runTest, testSource } from './exercises.fixture';
import { judgeTrial } from './judge-trial';
import { loadProgram } from './program';
import { getAttempt, getLeaseSolution, getReference, getStage, RAFT_BUGS } from './raft-bugs.fixture';
import { expectPlayable } from './solution-tests.fixture';
import { testProgram } from './test-program';

/** Enough for two runs that elect a former leader. A whole test of each right solution would take minutes. */
const SAMPLE = { randomSchedules: 24 };
/** These bugs are also shrunk and played. Between them, their runs hold messages and crash in a handler. */
const PLAYED_BUGS = ['acknowledges entries before it saves them', 'accepts append replies of an older term'];

const otherSolution = getAttempt('async');

/** Returns the sentence of a failure, after checking that its run is fair and that the page can play it. */
async function getPlayableFailure(stage: number, source: string): Promise<string> {
  const { exercise } = getStage(stage);
  const program = await loadProgram(host, exercise, source);
  const result = runTest(program);
  if (result.verdict !== 'failed') expect.fail(`The verdict is ${result.verdict}.`);
  const { seed, steps, calls } = result.run;
  const trial = { seed, faults: steps, calls: getWorkload(exercise, calls) };
  for (const right of [getReference(stage), otherSolution])
    expect(judgeTrial(await loadProgram(host, exercise, right), trial).violation).toBeNull();
  await expectPlayable(program, source, result);
  return result.sentence;
}

it.each([1, 2, 3, 4, 5])('passes the reference of stage %i', async (stage) => {
  const result = await testSource(getStage(stage).exercise, getReference(stage), SAMPLE);
  expect(result).toMatchObject({ verdict: 'passed' });
});

it.each([
  [2, otherSolution],
  [4, applyEdits(otherSolution, [['USES_READ_INDEX = true', 'USES_READ_INDEX = false']])],
  [5, getAttempt('rpc')],
  [5, getLeaseSolution()],
])('passes another solution in stage %i', async (stage, source) => {
  expect(await testSource(getStage(stage).exercise, source, SAMPLE)).toMatchObject({ verdict: 'passed' });
});

it.each([
  [1, /no server called leaders\.add/],
  [2, /no handler for 'request'/],
  [3, /both won term/],
  [4, /took effect more than once/],
  [5, /went through the log/],
])('fails the starter of stage %i for what the stage adds', async (stage, sentence) => {
  expect(await getPlayableFailure(stage, getStage(stage).starter.source)).toMatch(sentence);
});

it.each(RAFT_BUGS)('catches code that $name', async ({ name, stages: [stage = 0], edits, getBase }) => {
  const source = applyEdits(getBase(stage), edits);
  if (PLAYED_BUGS.includes(name))
    return expect(await getPlayableFailure(stage, source)).toMatch(/^At index|returned/);
  const steps = testProgram(await loadProgram(host, getStage(stage).exercise, source));
  let next = steps.next();
  while (!next.done && next.value.phase === 'testing') next = steps.next();
  expect(next.value).toMatchObject(next.done ? { verdict: 'failed' } : { phase: 'shrinking' });
});
