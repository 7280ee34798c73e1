/**
 * A circuit breaker (Nygard, Release It!) as an XState machine.
 * It is driven only by the pure `transition` function: events carry the time, and the state is plain data
 * that can be checkpointed.
 * Not modelled: thresholds on a failure rate over time, and counting slow replies as failures.
 */

import { assign, setup, transition } from 'xstate';

export interface BreakerPolicy {
  /** The breaker opens after `failures` failures among the last `window` results. */
  readonly window: number;
  readonly failures: number;
  /** How long the breaker stays open before it allows a probe. */
  readonly openUs: number;
  /** The number of probes allowed while half-open. All must succeed for the breaker to close. */
  readonly probes: number;
}

interface BreakerContext {
  /** The latest results since the breaker closed, oldest first. True is a failure. */
  readonly recentFailures: readonly boolean[];
  readonly openedAtUs: number;
  readonly probesSent: number;
  readonly probesSucceeded: number;
  /** Increases each time the breaker opens or closes. Results from earlier generations are ignored. */
  readonly generation: number;
}

type BreakerMode = 'closed' | 'open' | 'half-open';

export interface Breaker {
  readonly mode: BreakerMode;
  /** The XState context. */
  readonly memory: BreakerContext;
}

type BreakerInput = { readonly nowUs: number; readonly policy: BreakerPolicy };
type BreakerEvent =
  | ({ readonly type: 'call' } & BreakerInput)
  | ({ readonly type: 'success' | 'failure'; readonly generation: number } & BreakerInput);

const isCurrentGeneration = (memory: BreakerContext, event: BreakerEvent): boolean =>
  event.type !== 'call' && event.generation === memory.generation;
const appendResult = (
  memory: BreakerContext,
  isFailure: boolean,
  { window }: BreakerPolicy,
): readonly boolean[] => [...memory.recentFailures, isFailure].slice(-window);

const INITIAL_CONTEXT: BreakerContext = {
  recentFailures: [],
  openedAtUs: 0,
  probesSent: 0,
  probesSucceeded: 0,
  generation: 0,
};

export const breakerMachine = setup({
  types: { context: {} as BreakerContext, events: {} as BreakerEvent },
  guards: {
    isCurrentGeneration: ({ context, event }) => isCurrentGeneration(context, event),
    reachesFailureThreshold: ({ context, event }) =>
      isCurrentGeneration(context, event) &&
      appendResult(context, true, event.policy).filter(Boolean).length >= event.policy.failures,
    hasOpenPeriodElapsed: ({ context, event }) => event.nowUs - context.openedAtUs >= event.policy.openUs,
    hasProbesLeft: ({ context, event }) => context.probesSent < event.policy.probes,
    reachesSuccessThreshold: ({ context, event }) =>
      isCurrentGeneration(context, event) && context.probesSucceeded + 1 >= event.policy.probes,
  },
  actions: {
    recordSuccess: assign(({ context, event }) => ({
      recentFailures: appendResult(context, false, event.policy),
    })),
    recordFailure: assign(({ context, event }) => ({
      recentFailures: appendResult(context, true, event.policy),
    })),
    open: assign(({ context, event }) => ({
      recentFailures: [],
      openedAtUs: event.nowUs,
      probesSent: 0,
      probesSucceeded: 0,
      generation: context.generation + 1,
    })),
    recordProbeSent: assign(({ context }) => ({ probesSent: context.probesSent + 1 })),
    recordProbeSuccess: assign(({ context }) => ({ probesSucceeded: context.probesSucceeded + 1 })),
    close: assign(({ context }) => ({
      recentFailures: [],
      probesSent: 0,
      probesSucceeded: 0,
      generation: context.generation + 1,
    })),
  },
}).createMachine({
  id: 'breaker',
  initial: 'closed',
  context: INITIAL_CONTEXT,
  states: {
    closed: {
      on: {
        success: { guard: 'isCurrentGeneration', actions: 'recordSuccess' },
        failure: [
          { guard: 'reachesFailureThreshold', target: 'open', actions: 'open' },
          { guard: 'isCurrentGeneration', actions: 'recordFailure' },
        ],
      },
    },
    open: {
      on: { call: { guard: 'hasOpenPeriodElapsed', target: 'half-open', actions: 'recordProbeSent' } },
    },
    'half-open': {
      on: {
        call: { guard: 'hasProbesLeft', actions: 'recordProbeSent' },
        success: [
          { guard: 'reachesSuccessThreshold', target: 'closed', actions: 'close' },
          { guard: 'isCurrentGeneration', actions: 'recordProbeSuccess' },
        ],
        failure: { guard: 'isCurrentGeneration', target: 'open', actions: 'open' },
      },
    },
  },
});

export const CLOSED_BREAKER: Breaker = {
  mode: 'closed',
  memory: INITIAL_CONTEXT,
};

/**
 * Handles the two most frequent cases without XState, for speed: an event that changes nothing, and a success
 * while closed. Returns null for all others. A property test checks this against the machine.
 */
function tryFastPath(breaker: Breaker, event: BreakerEvent): Breaker | null {
  const { mode, memory } = breaker;
  const { policy, nowUs } = event;
  if (event.type === 'call') {
    if (mode === 'open') return nowUs - memory.openedAtUs < policy.openUs ? breaker : null;
    return mode === 'closed' || memory.probesSent >= policy.probes ? breaker : null;
  }
  if (mode === 'open' || event.generation !== memory.generation) return breaker;
  if (mode === 'half-open' || event.type === 'failure') return null;
  const { recentFailures } = memory;
  const isWindowAllSuccess = recentFailures.length === policy.window && !recentFailures.includes(true);
  return {
    mode,
    memory: isWindowAllSuccess ? memory : { ...memory, recentFailures: appendResult(memory, false, policy) },
  };
}

function applyEvent(breaker: Breaker, event: BreakerEvent): Breaker {
  const fastResult = tryFastPath(breaker, event);
  if (fastResult !== null) return fastResult;
  const { mode, memory } = breaker;
  const snapshot = breakerMachine.resolveState({ value: mode, context: memory });
  const [next] = transition(breakerMachine, snapshot, event);
  // Every transition assigns to the context, so an unchanged context means that none was enabled.
  if (next.context === memory) return breaker;
  return { mode: next.value as BreakerMode, memory: next.context };
}

/** Asks whether a call may be sent now. Record its result with the generation of the returned breaker. */
export function requestPermission(
  breaker: Breaker,
  input: BreakerInput,
): { readonly isAllowed: boolean; readonly breaker: Breaker } {
  const next = applyEvent(breaker, { type: 'call', ...input });
  return {
    isAllowed: next.mode === 'closed' || next.memory.probesSent > breaker.memory.probesSent,
    breaker: next,
  };
}

/** Records the result of a call that was allowed. */
export const recordResult = (
  breaker: Breaker,
  result: 'success' | 'failure',
  generation: number,
  input: BreakerInput,
): Breaker => applyEvent(breaker, { type: result, generation, ...input });
