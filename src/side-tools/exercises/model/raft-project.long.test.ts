import { expect, it } from 'vitest';
import { applyEdits } from './attempts.fixture';
import { debugRun } from './debugger/debug-run';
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

/** These bugs all break “Applied entries agree”, and the debugger must tell them apart. */
const EXPLANATIONS: Readonly<Record<string, string>> = {
  'commits an older term’s entry by counting copies': 'only of entries of its own term',
  'votes without comparing logs': 'less up to date',
  'truncates the log on a stale append': 'must not shorten the log',
  'acknowledges entries before it saves them': 'A follower must save',
  'accepts append replies of an older term': 'ignore replies from an earlier term',
  'compares logs by length only': 'last terms before the lengths',
  'compares logs by last term only': 'refuse a shorter log',
  'commits beyond the last confirmed entry': 'how far the follower commits',
  'accepts entries from an older term': 'refuse entries from an earlier term',
  'commits without a majority': 'only once a majority has it',
};

const otherSolution = getAttempt('async');

/** Returns a failure, after checking that its run is fair and that the page can play it. */
async function getPlayableFailure(stage: number, source: string) {
  const { exercise } = getStage(stage);
  const program = await loadProgram(host, exercise, source);
  const result = runTest(program);
  if (result.verdict !== 'failed') expect.fail(`The verdict is ${result.verdict}.`);
  const { seed, steps, calls } = result.run;
  const trial = { seed, faults: steps, calls: getWorkload(exercise, calls) };
  for (const right of [getReference(stage), otherSolution])
    expect(judgeTrial(await loadProgram(host, exercise, right), trial).violation).toBeNull();
  await expectPlayable(program, source, result);
  return result;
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
  expect((await getPlayableFailure(stage, getStage(stage).starter.source)).sentence).toMatch(sentence);
});

it.each(RAFT_BUGS)('catches code that $name', async ({ name, stages: [stage = 0], edits, getBase }) => {
  const source = applyEdits(getBase(stage), edits);
  const program = await loadProgram(host, getStage(stage).exercise, source);
  if (name in EXPLANATIONS) {
    const result = PLAYED_BUGS.includes(name) ? await getPlayableFailure(stage, source) : runTest(program);
    if (result.verdict !== 'failed') expect.fail(`The verdict is ${result.verdict}.`);
    return expect((await debugRun(program, result.run)).comparison?.explanation).toContain(
      EXPLANATIONS[name],
    );
  }
  const steps = testProgram(program);
  let next = steps.next();
  while (!next.done && next.value.phase === 'testing') next = steps.next();
  expect(next.value).toMatchObject(next.done ? { verdict: 'failed' } : { phase: 'shrinking' });
});
