import { describe, expect, it } from 'vitest';
import type { RunSnapshot, Spec, Subject } from '#/engine/contracts';
import { formatStatus } from '#/engine/results/format-result';
import { judgeWithRepair } from '#/engine/results/judge-with-repair';
import { formatResult, getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, type TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { type Command, nodeId } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import callData from '../rpc/scenarios/call';

const [browser, payment] = [nodeId('browser'), nodeId('payment')];
const rpc = await loadProtocol('rpc');
const scenario = schema.parse({
  ...(callData as object),
  knobs: [],
  links: [{ between: [browser, payment], rules: { latency: { profile: 'constant', us: 50_000 } } }],
  params: { timeoutUs: 200_000 },
  workload: [10_000, 300_000].map((at) => ({ at, node: browser, op: { f: 'charge', value: 10 } })),
  stop: { atUs: 1_000_000 },
});

const broken = (text: string) => ({ p: { findViolation: () => ({ text, involved: [] }) } });

function evaluate(
  spec: Partial<Spec>,
  commands: readonly TimedCommand[] = [],
  hasEnded = true,
  base = scenario,
) {
  const specs = {
    test: { requests: { noun: ['order', 'orders'] }, measure: () => ({}), safety: {}, liveness: {}, ...spec },
  } as const;
  const module = { ...rpc, specs };
  const result = getResult(base, module, simulateFullRun(base, module, {}, commands), hasEnded);
  return { ...result, line: `${formatStatus(result)}: ${formatResult(result)}` };
}

describe('the status', () => {
  it('is ok if every request is answered and every property holds', () => {
    expect(evaluate({})).toMatchObject({ line: 'ok: Both orders were answered.', isSettled: true });
  });

  it('is violated by a safety property, even before the end', () => {
    const spec = { safety: broken('Unsafe.'), liveness: broken('Late.') };
    expect(evaluate(spec).line).toBe('violated: wrong: Unsafe.');
    expect(evaluate(spec, [], false).line).toBe('violated: wrong: Unsafe.');
  });

  it('is degraded by a liveness property, but only at the end', () => {
    expect(evaluate({ liveness: broken('Late.') }).line).toBe('degraded: Late.');
    expect(evaluate({ liveness: broken('Late.') }, [], false).status).toBe('running');
  });

  it('counts the calls of a node that is down against the system only if it is a server', () => {
    const crash = getFaultCommands(scenario, browser, 'crash', 0);
    expect(evaluate({}, crash).line).toBe('untested: No work was done, so there is nothing to check.');
    const requests = { noun: ['order', 'orders'], serverRoles: ['client'] } as const;
    expect(evaluate({ requests, describeSuccess: () => 'Fine.' }, crash).line).toBe(
      'degraded: 2 of 2 orders got no answer. Restart browser and see.',
    );
  });

  it('tells an error from a valid refusal', () => {
    const declining = { ...scenario, params: { account: 'empty' } };
    const requests = { noun: ['order', 'orders'], validRefusals: ['declined'] } as const;
    expect(evaluate({}, [], true, declining).line).toBe('degraded: 2 of 2 orders ended in an error.');
    expect(evaluate({ requests }, [], true, declining).status).toBe('ok');
  });

  it('is untested if there was nothing to check', () => {
    const spec = { safety: { p: { findViolation: () => null } } };
    const { status, properties } = evaluate(spec, [], true, { ...scenario, workload: [] });
    expect([status, properties[0]?.verdict]).toEqual(['untested', 'unchecked']);
  });
});

describe('an obligation', () => {
  const crash = getFaultCommands(scenario, nodeId('payment'), 'crash', 0);
  const owing = (isMet: (run: RunSnapshot) => boolean, rest: object = {}): Partial<Spec> => ({
    measure: (run) => ({ isMet: isMet(run) }),
    liveness: {
      p: {
        harm: 'lost',
        findViolation: (facts, isPermanent) =>
          (facts as { isMet: boolean }).isMet
            ? null
            : { text: isPermanent ? 'Never.' : 'Waits.', involved: [] },
        ...rest,
      },
    },
  });
  const judge = (spec: Partial<Spec>, base = scenario) => {
    const result = evaluate(spec, crash, true, base);
    return `${formatStatus(result)}: ${result.text}`;
  };
  const isServerUp = ({ view }: RunSnapshot) => view.nodes.every(({ status }) => status === 'running');

  it('only degrades a run if a repair meets it', () => {
    expect(judge(owing(isServerUp))).toBe('degraded: Waits.');
  });

  it('violates a run if it stays unmet after a repair', () => {
    expect(judge(owing(() => false))).toBe('violated: lost: Never.');
  });

  it('only degrades a run if the repaired copy is still busy at its limit, unless the spec rules out recovery', () => {
    const cutShort = { ...scenario, stop: { atUs: (scenario.workload?.[0]?.at ?? 0) + 1 }, gracePeriodUs: 1 };
    expect(
      judge(
        owing(() => false),
        cutShort,
      ),
    ).toBe('degraded: Waits.');
    expect(
      judge(
        owing(() => false, { mayRecover: () => false }),
        cutShort,
      ),
    ).toBe('violated: lost: Never.');
  });
});

describe('a repair', () => {
  const crash = getFaultCommands(scenario, payment, 'crash', 0);
  const skew: TimedCommand = { at: 0, command: { verb: 'clock', node: browser, stepUs: 5_000 } };

  /** Judges with a safety property that breaks after a repair, if `findInvolved` returns anything. */
  function judge(commands: readonly TimedCommand[], findInvolved: (run: RunSnapshot) => readonly Subject[]) {
    const findViolation = (run: RunSnapshot) => {
      const involved = run.repairedAt === null ? [] : findInvolved(run);
      return involved.length > 0 ? { text: 'Unsafe.', involved } : null;
    };
    const test: Spec<RunSnapshot> = {
      requests: { noun: ['order', 'orders'] },
      measure: (run) => run,
      safety: { p: { findViolation } },
      liveness: {},
    };
    return judgeWithRepair(scenario, { ...rpc, specs: { test } }, {}, commands);
  }

  it('is appended only if it brings out harm', () => {
    expect(judge(crash, () => [])).toMatchObject({ isRepaired: false, commands: crash });
    expect(judge(crash, ({ requests }) => requests)).toMatchObject({
      isRepaired: true,
      result: { text: 'Unsafe.' },
    });
  });

  it('is not appended for harm among later requests', () => {
    const getLater = ({ requests }: RunSnapshot) =>
      requests.map((request) => ({ ...request, startedAt: scenario.stop.atUs + 1 }));
    expect(judge(crash, getLater).isRepaired).toBe(false);
  });

  it('is not appended for harm that only the jump of a corrected clock does', () => {
    const ifCorrected = ({ commands, requests }: RunSnapshot) =>
      commands.filter(({ verb }) => verb === 'clock').length > 1 ? requests : [];
    expect(judge([skew], ifCorrected).isRepaired).toBe(false);
    expect(judge([skew], ({ requests }) => requests).isRepaired).toBe(true);
  });
});

describe('the history', () => {
  it('keeps an effect after its disk is lost', () => {
    const wipe: Command = { verb: 'crash', node: payment, disk: 'lost' };
    expect(evaluate({ effect: 'ledger' }, [{ at: 900_000, command: wipe }])).toMatchObject({
      effects: 2,
      nodesDown: [payment],
    });
  });
});

describe('a run that reaches its time limit', () => {
  const short = { ...scenario, stop: { atUs: 320_000 } };

  it('counts an open request as unanswered, and is not settled', () => {
    expect(evaluate({}, [], true, short)).toMatchObject({
      line: 'degraded: 1 of 2 orders got no answer.',
      isSettled: false,
    });
  });

  it('excuses a request of endless traffic only within its deadline', () => {
    const withDeadline = (us: number) =>
      evaluate({ requests: { noun: ['order', 'orders'], getDeadlineUs: () => us } }, [], true, short).status;
    expect([withDeadline(20_000), withDeadline(19_999)]).toEqual(['ok', 'degraded']);
  });
});
