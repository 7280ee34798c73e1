import { describe, expect, it, vi } from 'vitest';
import { createActor } from 'xstate';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import twoPhaseCommitTlaData from '#/protocols/two-phase-commit-tla/scenarios/two-phase-commit-tla';
import { type FuzzRequest, fuzz } from '#/web/workers/simulation-jobs';
import { type FuzzEvent, fuzzMachine, startFuzz } from './fuzz-machine';

const scenario: Scenario = schema.parse(twoPhaseCommitTlaData);
const request: FuzzRequest = { scenario, options: { schedules: 50, seed: 1 } };
const mutantRequest: FuzzRequest = { scenario, options: { schedules: 500, seed: 1, mutant: 'forgets' } };

function startMachine() {
  let emit: (event: FuzzEvent) => void = () => {};
  const cancel = vi.fn();
  const actor = createActor(fuzzMachine, {
    input: {
      startFuzz: (_, listener) => {
        emit = listener;
        return cancel;
      },
    },
  }).start();
  return { actor, cancel, emit: (event: FuzzEvent) => emit(event) };
}

const progress = { phase: 'searching', schedules: 7, events: 100, steps: 3 } as const;
const passingResult = {
  counterexample: null,
  properties: ['consistent'],
  schedules: 50,
  events: 9,
  undecided: [],
};

describe('fuzzMachine', () => {
  it('reports progress and ends with the result', () => {
    const { actor, emit } = startMachine();
    expect(actor.getSnapshot().value).toBe('idle');
    actor.send({ type: 'SEARCH', request });
    emit({ type: 'PROGRESS', progress });
    expect(actor.getSnapshot()).toMatchObject({ value: 'searching', context: { progress } });
    emit({ type: 'DONE', result: passingResult });
    expect(actor.getSnapshot()).toMatchObject({ value: 'passed', context: { result: passingResult } });
    actor.send({ type: 'SEARCH', request });
    expect(actor.getSnapshot()).toMatchObject({
      value: 'searching',
      context: { result: null, progress: null },
    });
    emit({
      type: 'DONE',
      result: { ...passingResult, counterexample: { originalStepCount: 3, steps: [] } as never },
    });
    expect(actor.getSnapshot().value).toBe('found');
  });
  it("records the counterexample's size at each shrinking step", () => {
    const { actor, emit } = startMachine();
    const getSizes = () => actor.getSnapshot().context.shrinkSizes;
    actor.send({ type: 'SEARCH', request });
    emit({ type: 'PROGRESS', progress });
    expect(getSizes()).toEqual([]);
    for (const steps of [9, 9, 4]) {
      emit({ type: 'PROGRESS', progress: { ...progress, phase: 'shrinking', steps } });
    }
    expect(getSizes()).toEqual([9, 4]);
    const counterexample = { originalStepCount: 12, steps: [{}, {}] } as never;
    emit({ type: 'PROGRESS', progress: { ...progress, phase: 'shrinking', steps: 1 } });
    emit({ type: 'DONE', result: { ...passingResult, counterexample } });
    expect(getSizes()).toEqual([12, 9, 4, 2]);
    actor.send({ type: 'SEARCH', request });
    expect(getSizes()).toEqual([]);
    emit({ type: 'DONE', result: { ...passingResult, counterexample } });
    expect(getSizes()).toEqual([12, 2]);
  });
  it('cancels the search on STOP and on CLEAR', () => {
    const { actor, cancel, emit } = startMachine();
    actor.send({ type: 'SEARCH', request });
    emit({ type: 'PROGRESS', progress });
    actor.send({ type: 'STOP' });
    expect(actor.getSnapshot()).toMatchObject({ value: 'stopped', context: { progress } });
    expect(cancel).toHaveBeenCalledTimes(1);
    actor.send({ type: 'SEARCH', request });
    actor.send({ type: 'CLEAR' });
    expect(actor.getSnapshot()).toMatchObject({ value: 'idle', context: { request: null } });
    expect(cancel).toHaveBeenCalledTimes(2);
  });
  it('stores the reason for a failure', () => {
    const { actor, emit } = startMachine();
    actor.send({ type: 'SEARCH', request });
    emit({ type: 'FAILED', reason: 'out of memory' });
    expect(actor.getSnapshot()).toMatchObject({ value: 'failed', context: { reason: 'out of memory' } });
  });
});

const collectEvents = (request: FuzzRequest): Promise<FuzzEvent[]> =>
  new Promise((resolve) => {
    const events: FuzzEvent[] = [];
    startFuzz(request, (event) => {
      events.push(event);
      if (event.type === 'DONE' || event.type === 'FAILED') resolve(events);
    });
  });

describe('fuzzing on the main thread', () => {
  it('reports progress and finds the same violation as a worker', async () => {
    const events = await collectEvents(mutantRequest);
    const expected = await fuzz(mutantRequest, { report() {} });
    expect(expected.counterexample?.property).toBe('consistent');
    expect(events.slice(0, 2)).toMatchObject([{ type: 'MAIN_THREAD' }, { type: 'PROGRESS' }]);
    expect(events.at(-1)).toEqual({ type: 'DONE', result: expected });
  });
  it('emits nothing after it is cancelled', async () => {
    const listener = vi.fn();
    startFuzz(request, listener)();
    await collectEvents(request);
    expect(listener).not.toHaveBeenCalled();
  });
  it('fails on an unknown property', async () => {
    const events = await collectEvents({ scenario, options: { ...request.options, properties: ['luck'] } });
    expect(events.at(-1)).toEqual({ type: 'FAILED', reason: expect.stringContaining('no property "luck"') });
  });
});
