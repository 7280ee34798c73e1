/** Each check must find a false lesson that a playground or a draft of one has really taught. */

import { expect, it } from 'vitest';
import {
  type Claim,
  checkClaim,
  checkCurve,
  checkNumbers,
  checkRivals,
  checkSafety,
  checkWords,
} from './check-truth.fixture';
import type { Playground, Step } from './playground';
import { getPlayground } from './playgrounds.fixture';

const [cap, cascading, failover, raft] = ['cap', 'cascading', 'failover', 'raft'].map(getPlayground) as [
  Playground,
  Playground,
  Playground,
  Playground,
];
const served = { type: 'count', status: 'right', label: 'served' } as const;
const getStep = ({ steps }: Playground, index: number) => steps[index] as Step;
const setLoss = (value: number) => [{ type: 'set', slider: 'loss', value }] as const;
const check = (playground: Playground, claim: Claim) =>
  checkClaim(playground, getStep(playground, 0), claim).join('\n');

it('finds a shop that serves most calls at first, and none in the long run', () => {
  const claim: Claim = { quote: '73 %', script: setLoss(5), row: 'retries', meter: served, is: [60, 100] };
  expect(check(cascading, claim)).toMatch(/it is \d+ in the long run/);
  const step = { ...getStep(cascading, 1), rows: ['retries'], meters: [served] };
  expect(checkCurve(cascading, step, { runCount: 2, gaps: 40, settlingGaps: 0 }).join()).toMatch(
    /“retries” has \d+ served, but/,
  );
});

it('finds a bank whose right answers come before its harm', () => {
  const step = getStep(cap, 0);
  expect(checkNumbers(cap, { ...step, meters: [served] })).toEqual(['“served” comes before the harm.']);
});

it('finds a curve that hides the runs in which “1 vote wins” is wrecked', () => {
  const step = { ...getStep(raft, 0), meters: [served], curve: { slider: 'loss', unit: '' } };
  const row = raft.rows.at(-1);
  expect(checkCurve({ ...raft, rows: raft.rows.slice(-1) }, step).join()).toContain(
    `“${row?.id}” stays broken`,
  );
});

it('finds a bank that alone resends, and a chat that alone forwards', () => {
  const rows = cap.rows.map((row) => ({ ...row, params: { ...row.params, resendUs: 300_000 } }));
  expect(checkRivals({ ...cap, rows })).toEqual([
    '“any” resends messages, unlike a rival, and its rule doesn’t say so.',
  ]);
  const causal = getPlayground('causal');
  const silent = causal.rows.map((row) => ({ ...row, rule: '' }));
  expect(checkRivals({ ...causal, rows: silent }).join()).toMatch(/“sequencer” forwards/);
});

it('finds a price that the rival pays too', () => {
  const claim: Claim = {
    quote: 'but can’t sell',
    script: getStep(failover, 2).solution,
    row: 'twice',
    meter: served,
    is: [0, 0],
    without: { row: 'once' },
  };
  expect(check(failover, claim)).toContain('it is still 0 without its cause');
});

it('finds a ranking that another constant reverses', () => {
  const claim: Claim = {
    quote: 'serves the most',
    script: setLoss(30),
    row: 'budget',
    meter: served,
    is: [0, 100],
    beats: 'retries',
  };
  expect(check(cascading, claim)).toMatch(/it is reversed with work at 30/);
});

it('finds an unsafe design that never fails, and a safe one that does', () => {
  const withoutChallenge = { ...failover, steps: failover.steps.slice(0, 2) };
  expect(checkSafety(withoutChallenge, ['twice'])).toEqual(['No step makes the unsafe “once” fail.']);
  expect(checkSafety(failover, ['once', 'twice'])).toEqual(['The safe “once” fails.']);
});

it('finds an answer, a number and a reason without a test', () => {
  const step = { ...getStep(cap, 0), conclusion: '“Quorum of 1” pays 76 % right, because it is fast.' };
  expect(checkWords(step, [{ quote: 'because', row: 'any', meter: served, is: [0, 0] }])).toEqual([
    'No claim tests “Both”.',
    'No claim tests the number 76.',
    'No claim with `without` tests “because”.',
  ]);
});
