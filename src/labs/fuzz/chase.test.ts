/** The job of searching, with searchers that do what they are told. */

import { describe, expect, it, vi } from 'vitest';
import { createActor } from 'xstate';
import { scenarioLoaders } from '#/catalogue/loaders';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { type FuzzRequest, fuzz } from '#/workers/simulation-jobs';
import { chase } from './chase';
import { type FuzzEvent, startFuzz } from './start-fuzz';

const scenario: Scenario = schema.parse(await scenarioLoaders['two-phase-commit']());
const question: FuzzRequest = { scenario, options: { schedules: 50, seed: 1 } };
const broken: FuzzRequest = { scenario, options: { schedules: 500, seed: 1, mutant: 'forgets' } };

function job() {
  let tell: (event: FuzzEvent) => void = () => {};
  const stopped = vi.fn();
  const actor = createActor(chase, {
    input: {
      startFuzz: (_, hear) => {
        tell = hear;
        return stopped;
      },
    },
  }).start();
  return { actor, stopped, tell: (word: FuzzEvent) => tell(word) };
}

const progress = { doing: 'searching', schedules: 7, events: 100, steps: 3 } as const;
const nothing = { found: null, properties: ['consistent'], schedules: 50, events: 9, undecided: [] };

describe('a search', () => {
  it('says how far it is, and ends with what it found', () => {
    const { actor, tell } = job();
    expect(actor.getSnapshot().value).toBe('idle');
    actor.send({ type: 'SEARCH', question });
    tell({ type: 'PROGRESS', progress });
    expect(actor.getSnapshot()).toMatchObject({ value: 'searching', context: { progress } });
    tell({ type: 'DONE', searched: nothing });
    expect(actor.getSnapshot()).toMatchObject({ value: 'nothing', context: { searched: nothing } });
    actor.send({ type: 'SEARCH', question });
    expect(actor.getSnapshot()).toMatchObject({
      value: 'searching',
      context: { searched: null, progress: null },
    });
    tell({ type: 'DONE', searched: { ...nothing, found: { foundSteps: 3, steps: [] } as never } });
    expect(actor.getSnapshot().value).toBe('found');
  });
  it('remembers how large what broke it was, and each smaller run', () => {
    const { actor, tell } = job();
    const sizes = () => actor.getSnapshot().context.sizes;
    actor.send({ type: 'SEARCH', question });
    tell({ type: 'PROGRESS', progress });
    expect(sizes()).toEqual([]);
    for (const steps of [9, 9, 4]) {
      tell({ type: 'PROGRESS', progress: { ...progress, doing: 'shrinking', steps } });
    }
    expect(sizes()).toEqual([9, 4]);
    const found = { foundSteps: 12, steps: [{}, {}] } as never;
    tell({ type: 'PROGRESS', progress: { ...progress, doing: 'shrinking', steps: 1 } });
    tell({ type: 'DONE', searched: { ...nothing, found } });
    expect(sizes()).toEqual([12, 9, 4, 2]);
    actor.send({ type: 'SEARCH', question });
    expect(sizes()).toEqual([]);
    tell({ type: 'DONE', searched: { ...nothing, found } });
    expect(sizes()).toEqual([12, 2]);
  });
  it('is stopped when one has seen enough, and when something else is to be searched', () => {
    const { actor, stopped, tell } = job();
    actor.send({ type: 'SEARCH', question });
    tell({ type: 'PROGRESS', progress });
    actor.send({ type: 'STOP' });
    expect(actor.getSnapshot()).toMatchObject({ value: 'stopped', context: { progress } });
    expect(stopped).toHaveBeenCalledTimes(1);
    actor.send({ type: 'SEARCH', question });
    actor.send({ type: 'CLEAR' });
    expect(actor.getSnapshot()).toMatchObject({ value: 'idle', context: { question: null } });
    expect(stopped).toHaveBeenCalledTimes(2);
  });
  it('says why it failed', () => {
    const { actor, tell } = job();
    actor.send({ type: 'SEARCH', question });
    tell({ type: 'FAILED', reason: 'out of memory' });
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
    const events = await collectEvents(broken);
    const expected = await fuzz(broken, { report() {} });
    expect(expected.found?.property).toBe('consistent');
    expect(events.slice(0, 2)).toMatchObject([{ type: 'ON_PAGE' }, { type: 'PROGRESS' }]);
    expect(events.at(-1)).toEqual({ type: 'DONE', searched: expected });
  });
  it('emits nothing after it is cancelled', async () => {
    const listener = vi.fn();
    startFuzz(question, listener)();
    await collectEvents(question);
    expect(listener).not.toHaveBeenCalled();
  });
  it('fails on an unknown property', async () => {
    const events = await collectEvents({ scenario, options: { ...question.options, properties: ['luck'] } });
    expect(events.at(-1)).toEqual({ type: 'FAILED', reason: expect.stringContaining('no property "luck"') });
  });
});
