import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { transition } from 'xstate';
import {
  type Breaker,
  type BreakerPolicy,
  breakerMachine,
  CLOSED_BREAKER,
  recordResult,
  requestPermission,
} from './breaker';

const policy: BreakerPolicy = { window: 4, failures: 2, openUs: 1000, probes: 2 };
const inputAt = (nowUs: number) => ({ nowUs, policy });
const record = (
  breaker: Breaker,
  result: 'success' | 'failure',
  nowUs = 0,
  generation = breaker.memory.generation,
) => recordResult(breaker, result, generation, inputAt(nowUs));
const openBreaker = record(record(CLOSED_BREAKER, 'failure'), 'failure', 100);
const halfOpenBreaker = requestPermission(openBreaker, inputAt(1100)).breaker;

describe('closed', () => {
  it('allows every call, and forgets failures that leave the window', () => {
    let breaker = record(CLOSED_BREAKER, 'failure');
    for (let i = 0; i < 4; i++) breaker = record(breaker, 'success');
    expect(record(breaker, 'failure').mode).toBe('closed');
    expect(requestPermission(breaker, inputAt(0))).toEqual({ isAllowed: true, breaker });
  });
  it('opens exactly at the failure threshold', () => {
    expect(record(CLOSED_BREAKER, 'failure').mode).toBe('closed');
    expect(openBreaker).toMatchObject({
      mode: 'open',
      memory: { openedAtUs: 100, generation: 1, recentFailures: [] },
    });
  });
});

describe('open', () => {
  it('blocks calls until the open period ends, then allows a probe', () => {
    expect(requestPermission(openBreaker, inputAt(1099))).toEqual({ isAllowed: false, breaker: openBreaker });
    expect(requestPermission(openBreaker, inputAt(1100)).isAllowed).toBe(true);
    expect(halfOpenBreaker).toMatchObject({ mode: 'half-open', memory: { probesSent: 1 } });
  });
  it('ignores results', () => {
    expect(record(openBreaker, 'success')).toEqual(openBreaker);
    expect(record(openBreaker, 'failure', 900)).toEqual(openBreaker);
  });
});

describe('half-open', () => {
  it('allows only the configured number of probes', () => {
    const secondProbe = requestPermission(halfOpenBreaker, inputAt(1101));
    expect([secondProbe.isAllowed, requestPermission(secondProbe.breaker, inputAt(1102)).isAllowed]).toEqual([
      true,
      false,
    ]);
  });
  it('closes with an empty window once all probes succeed', () => {
    const afterOneProbe = record(halfOpenBreaker, 'success', 1200);
    expect(afterOneProbe).toMatchObject({ mode: 'half-open', memory: { probesSucceeded: 1 } });
    expect(record(afterOneProbe, 'success', 1300)).toMatchObject({
      mode: 'closed',
      memory: { generation: 2, recentFailures: [] },
    });
  });
  it('reopens on one failure and restarts the open period', () => {
    const reopened = record(halfOpenBreaker, 'failure', 1500);
    expect(reopened).toMatchObject({ mode: 'open', memory: { openedAtUs: 1500, generation: 2 } });
    expect(requestPermission(reopened, inputAt(2499)).isAllowed).toBe(false);
  });
  it('ignores results of calls made before it opened', () => {
    expect(record(halfOpenBreaker, 'success', 1200, 0)).toEqual(halfOpenBreaker);
    expect(record(halfOpenBreaker, 'failure', 1200, 0)).toEqual(halfOpenBreaker);
  });
});

/** Every transition of the machine, as `state: event guard`. */
const declaredTransitions = Object.values(breakerMachine.states).flatMap((state) =>
  [...state.transitions.values()].flat().map((t) => `${state.key}: ${t.eventType} ${String(t.guard)}`),
);

it('matches the XState machine on random events, covering all eight transitions', () => {
  const covered = new Set<string>();
  const step = fc.record({
    kind: fc.constantFrom('call', 'success', 'failure'),
    gap: fc.nat(700),
    staleness: fc.nat(5),
  });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      let [breaker, nowUs] = [CLOSED_BREAKER, 0];
      for (const { kind, gap, staleness } of steps) {
        nowUs += gap;
        const before = breaker;
        const generation = before.memory.generation - (staleness === 0 ? 1 : 0);
        const permission = kind === 'call' ? requestPermission(before, inputAt(nowUs)) : null;
        breaker =
          permission?.breaker ??
          recordResult(before, kind as 'success' | 'failure', generation, inputAt(nowUs));
        expect(JSON.parse(JSON.stringify(breaker))).toEqual(breaker);
        if (before.mode === 'open' && permission?.isAllowed) {
          expect(nowUs - before.memory.openedAtUs).toBeGreaterThanOrEqual(policy.openUs);
        }
        const snapshot = breakerMachine.resolveState({ value: before.mode, context: before.memory });
        const type = kind as 'success' | 'failure';
        const event =
          kind === 'call'
            ? { type: 'call' as const, ...inputAt(nowUs) }
            : { type, generation, ...inputAt(nowUs) };
        const [expected] = transition(breakerMachine, snapshot, event);
        expect([breaker.mode, breaker.memory]).toEqual([expected.value, expected.context]);
        if (JSON.stringify(before) === JSON.stringify(breaker)) continue;
        const [enabled] = breakerMachine.getTransitionData(snapshot, event);
        covered.add(`${before.mode}: ${kind} ${String(enabled?.guard)}`);
      }
    }),
    { numRuns: 300, seed: 1 },
  );
  expect(declaredTransitions).toHaveLength(8);
  expect([...covered].sort()).toEqual([...declaredTransitions].sort());
});
