import { describe, expect, it } from 'vitest';
import { debugRun } from '../debugger/debug-run';
import { getFaultFreeRun, getWorkload } from '../exercise-run';
import { host, runTest } from '../exercises.fixture';
import { judgeTrial } from '../judge-trial';
import { decodeSharedCode, encodeSharedCode } from '../link';
import { recordRun } from '../program';
import { NODE_CODE, readAttempt, testDesign, writeDesign } from './design.fixture';
import { loadDesign } from './load-design';

const DAY_MS = 86_400_000;
const test = (source: string) => testDesign(source, { randomSchedules: 4 });
const onB = (code: string) => `if (node.id === 'b') { ${code} }`;
const beatEvery = (ms: number) =>
  `node.on('beat', () => {}); setInterval(() => node.send('b', 'beat'), ${ms});`;

async function runWithoutFaults(source: string) {
  const program = await loadDesign(host, source);
  const calls = getWorkload(program.exercise, getFaultFreeRun(program.exercise).calls);
  return judgeTrial(program, { seed: 1, faults: [], calls });
}

it.each([
  ['Date.now() + 60_000', [60]],
  ['60_000 + performance.now()', [60]],
  ['Date.now() - 60_000', [60]],
  ['new Date() - new Date(wall) > 60_000', [60]],
  ['60_000 <= performance.now() - monotonic', [60]],
  ['(Date.now() - wall) / 1000 > 60', [60]],
  ['Math.floor(Date.now() / 1000) + 60', [60]],
  ['Math.floor(Date.now() / 60_000)', [60]],
  ['const date = new Date(); date.setMinutes(date.getMinutes() + 1)', [60]],
  ['Date.now() > wall && 5000 + 60_000 > 7000 && "at " + Date.now()', []],
])('learns the deadlines of `%s`', async (code, seconds) => {
  const rest = `const [wall, monotonic] = [Date.now(), performance.now()];\nsetTimeout(() => { ${code}; }, 70);`;
  const { coverage } = await runWithoutFaults(writeDesign({}, rest));
  const deadlines = Object.values(coverage?.durations ?? {}).filter(({ type }) => type === 'deadline');
  expect(deadlines.map(({ minUs, line }) => [minUs / 1e6, line])).toEqual(seconds.map((value) => [value, 9]));
});

describe('a run with a heartbeat', () => {
  it.each([
    ['a chain of timers', 'await sleep(5000); await sleep(20_000); seen.add(-1);'],
    ['the last of ten retries', 'for (let i = 0; i < 10; i++) await sleep(3000); seen.add(-1);'],
    ['a slow interval', 'setInterval(() => seen.add(-1), 40_000);'],
    [
      'a polled deadline',
      'const end = Date.now() + 40_000; setInterval(() => Date.now() > end && seen.add(-1), 900);',
    ],
  ])('waits for %s', async (_, code) => {
    const source = writeDesign({}, beatEvery(500), `${NODE_CODE} ${onB(code)}`);
    expect((await runWithoutFaults(source)).violation?.property).toBe('Positive');
  });

  it.each([
    ['a loop that sleeps', 'for (;;) await sleep(1000);'],
    [
      'a timer that is always reset',
      'let id; setInterval(() => { clearTimeout(id); id = setTimeout(() => {}, 5000); }, 500);',
    ],
    ['an infinite timeout', 'setTimeout(() => seen.add(-1), Infinity);'],
  ])('ends in spite of %s', async (_, code) => {
    const source = writeDesign({}, beatEvery(500), `${NODE_CODE} ${onB(code)}`);
    expect(await runWithoutFaults(source)).toMatchObject({ violation: null, isCutShort: false });
  });
});

it('lets a call take a day', async () => {
  const code = `node.on('put', async (n) => { await sleep(${DAY_MS}); seen.add(n); });`;
  expect(await test(writeDesign({ outputs: "{ seen: ['a'] }" }, '', code))).toMatchObject({
    verdict: 'passed',
    cost: { own: { latencyMs: expect.toSatisfy((ms) => ms >= DAY_MS) } },
  });
});

it('says in a pass what was tried, and what never ran', async () => {
  const rest = "node.on('refund', () => {});\nclearTimeout(setTimeout(() => {}, 3_600_000));";
  const { note } = (await test(writeDesign({ faults: "['pause']" }, rest))) as { note?: string };
  expect(note).toContain('tried these faults: pause.');
  expect(note).toMatch(/longest outage or delay lasted 30 h, and the longest run \d+ h/);
  expect(note).toContain('The timer of 60 min on line 9 never fired.');
  expect(note).toContain('The handler for `refund` never ran.');
});

describe('a fast heartbeat beside a timer of a day', () => {
  const rest = `${beatEvery(100)}\nsetTimeout(() => {}, ${DAY_MS});`;

  it('is inconclusive, and names both', async () => {
    expect(await test(writeDesign({}, rest))).toMatchObject({
      verdict: 'unknown',
      sentence: expect.stringMatching(/interval of 100 ms on line 8 .* timer of 24 h on line 9/),
    });
  });

  it('still fails if a short fault breaks it', async () => {
    const always = '{ Once: ({ calls, outputs }) => outputs.seen.length <= calls.length }';
    const source = writeDesign({ faults: "['duplicate']", always }, rest);
    expect(await test(source)).toMatchObject({ verdict: 'failed', property: 'Once' });
  });
});

it('finds a job that overtakes its commit, without a fault', async () => {
  expect(await test(readAttempt('wrong-job-before-commit'))).toMatchObject({
    verdict: 'failed',
    run: { steps: [] },
  });
});

it('shares, records and debugs a failure that takes days', async () => {
  const code = `node.on('put', () => node.send('b', 'note', Date.now())); node.on('note', (start) => seen.add(Date.now() - start > ${3 * DAY_MS} ? -1 : 1));`;
  const source = writeDesign({ calls: "[['a', 'put', 1]]", faults: "['delay']" }, '', code);
  const program = await loadDesign(host, source);
  const failure = runTest(program, { randomSchedules: 4 });
  if (failure.verdict !== 'failed') return expect.unreachable(failure.verdict);
  const { run } = failure;
  expect(run.endUs).toBeGreaterThan(3 * DAY_MS * 1000);
  expect(decodeSharedCode(encodeSharedCode({ source, run }) ?? '')).toEqual({ source, run });
  expect(recordRun(program, run, run.steps)).not.toEqual([]);
  const { steps } = await debugRun(program, run);
  expect(steps.map(({ text }) => text).join('\n')).toMatch(/by \d d\b/);
  expect(steps.filter(({ type }) => type === 'violation')).toHaveLength(1);
});
