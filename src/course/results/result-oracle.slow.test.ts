/** Shows that the oracle catches each kind of false result that the lessons used to give. */

import { describe, expect, it } from 'vitest';
import { formatStatus } from '#/engine/results/format-result';
import { judgeWithRepair } from '#/engine/results/judge-with-repair';
import { getResult, type Result } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands } from '#/engine/scenario/faults';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { extractHistory, nodeId } from '#/engine/sim';
import outboxData from '#/protocols/checkout/scenarios/outbox';
import { loadProtocol } from '#/protocols/load-protocol';
import callData from '#/protocols/rpc/scenarios/call';
import { findHarmErrors } from './harm-oracle.fixture';
import { LearnerTrials } from './learner-trials.fixture';
import { type ComputeResult, type LearnerTrial, ResultOracle } from './result-oracle.fixture';

const scenario = schema.parse(callData);
const module = await loadProtocol('rpc');
const generator = new LearnerTrials(scenario, module);
const trials = [
  ...generator.singleFaults(),
  ...Array.from({ length: 100 }, (_, i) => generator.randomTrial(i)),
];

const correct: ComputeResult = (run, hasEnded) => getResult(scenario, module, run, hasEnded);
const changing =
  (change: (result: Result) => Partial<Result>): ComputeResult =>
  (run, hasEnded) => {
    const result = correct(run, hasEnded);
    return { ...result, ...change(result) };
  };

function findErrors(computeResult: ComputeResult, base = scenario): string {
  const oracle = new ResultOracle(base, module, computeResult);
  const inTime = trials.filter(({ commands }) => commands.every(({ at }) => at <= base.stop.atUs));
  return inTime.flatMap((trial) => oracle.check(trial).errors).join('\n');
}

describe('the result oracle', () => {
  it('accepts the real results', () => {
    expect(findErrors(correct)).toBe('');
  });

  it.each<readonly [string, ComputeResult, RegExp]>([
    [
      'green whenever nothing was done wrong, even if nothing was done',
      changing(({ status }) => (status === 'degraded' ? { status: 'ok' } : {})),
      /is ok, but a request failed or got no answer/,
    ],
    [
      'a run that ends on "waiting"',
      changing(({ requests }) => (requests.unanswered > 0 ? { status: 'running' } : {})),
      /is still running at the end/,
    ],
    [
      'effects counted from a disk that was wiped',
      (run, hasEnded) => ({
        ...correct(run, hasEnded),
        effects: run.view.nodes.flatMap(({ durable }) => durable.ledger ?? []).length,
      }),
      /effects: 0, but the trace has 1/,
    ],
    [
      'requests forgotten because their client is down',
      (run, hasEnded) => {
        const isUp = (node: string | null) =>
          run.view.nodes.some((n) => n.id === node && n.status !== 'crashed');
        const history = run.history.filter(({ node }) => isUp(node));
        return correct({ ...run, history, records: extractHistory(history) }, hasEnded);
      },
      /requests: 0, but the trace has 1/,
    ],
    [
      'a violation that is forgotten by the end',
      changing(({ status, hasEnded }) => (hasEnded && status === 'violated' ? { status: 'degraded' } : {})),
      /forgets an earlier violation/,
    ],
    [
      'a node that is said to be down while it runs',
      changing(() => ({ why: 'Payment is down.' })),
      /says that payment is down/,
    ],
    [
      "a client's own crash counted against the system",
      changing(({ requests }) => ({
        requests: { ...requests, abandoned: 0, unanswered: requests.unanswered + requests.abandoned },
      })),
      /abandoned: 0, but the trace has 1/,
    ],
    ['a violation that names nothing', changing(() => ({ involved: [] })), /names no request or effect/],
    ['a violation that marks nothing', changing(() => ({ harmed: [] })), /no mark is red/],
  ])('catches %s', (_, computeResult, error) => {
    expect(findErrors(computeResult)).toMatch(error);
  });

  it('catches a run that is called settled while its request is in flight', () => {
    const [{ at = 0 } = {}] = scenario.workload ?? [];
    const errors = findErrors(
      changing(() => ({ isSettled: true })),
      { ...scenario, stop: { atUs: 2 * at + 20_000 } },
    );
    expect(errors).toMatch(/changes when the run goes on/);
  });
});

describe('the harm oracle', async () => {
  const outbox = schema.parse(outboxData);
  const checkout = await loadProtocol('checkout');
  const fixed = { knobs: { notification: 'outbox', deduplicates: true } };
  const waiting = { variant: fixed, commands: getFaultCommands(outbox, nodeId('warehouse'), 'crash') };
  const lost = { variant: {}, commands: [] };
  const repeated = {
    variant: { knobs: { notification: 'outbox' } },
    commands: getFaultCommands(outbox, nodeId('shop'), 'crash', 2_600_000),
  };
  function check({ variant, commands }: LearnerTrial, change: Partial<Result>) {
    const run = simulateFullRun(outbox, checkout, variant, commands);
    const { result } = judgeWithRepair(outbox, checkout, variant, commands, run);
    return { result, errors: findHarmErrors(outbox, checkout, run, { ...result, ...change }) };
  }

  it.each<readonly [string, LearnerTrial, string, Partial<Result>, RegExp]>([
    [
      'waiting work that is called lost',
      waiting,
      'degraded',
      { status: 'violated', harm: 'lost' },
      /a repair ends it/,
    ],
    [
      'lost work that is called waiting',
      lost,
      'violated: lost',
      { status: 'degraded', harm: null },
      /stays unmet after a repair/,
    ],
    [
      'a settled loss that is called untested',
      lost,
      'violated: lost',
      { status: 'untested', harm: null },
      /stays unmet after a repair/,
    ],
    [
      'harm that a repair brings out',
      repeated,
      'violated: wrong',
      { status: 'degraded', harm: null },
      /a repair breaks/,
    ],
  ])('catches %s', (_, trial, expected, change, error) => {
    const { result, errors } = check(trial, {});
    expect([formatStatus(result), ...errors]).toEqual([expected]);
    expect(check(trial, change).errors.join('\n')).toMatch(error);
  });
});
