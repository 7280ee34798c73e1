import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { runToEnd } from './finished-run';
import { loadProtocol } from './protocol';
import { formatResult, getResult } from './result';
import { type Scenario, scenario, type Variant } from './schema/scenario';

const call = scenario.parse(await scenarioLoaders.call()) as Scenario;
const rpc = await loadProtocol('rpc');

const getFinalResult = (variant: Variant = {}, overrides: Partial<Scenario> = {}) => {
  const modified = { ...call, ...overrides };
  return getResult(modified, rpc, { ...runToEnd(modified, rpc, variant), metrics: null });
};

describe('getResult', () => {
  it('uses the protocol’s sentence unless the scenario overrides it', () => {
    expect(getFinalResult()?.outcome).toBe('charged and known');
    expect(getFinalResult()?.text).toMatch(/^Charged 1 time, and the/);
    expect(getFinalResult({}, { results: { 'charged and known': 'All is well.' } })?.text).toBe(
      'All is well.',
    );
  });
  it('returns null without a summarizer', () => {
    expect(
      getResult(call, { ...rpc, summarizers: {} }, { ...runToEnd(call, rpc), metrics: null }),
    ).toBeNull();
  });
  it('fills in numbers with singular or plural nouns', () => {
    expect(formatResult('{n|charge|charges} of {all}', { n: 1, all: 3 })).toBe('1 charge of 3');
    expect(formatResult('{n|charge|charges}', { n: 0 })).toBe('0 charges');
    expect(formatResult('{missing}', { n: 0 })).toBe('{missing}');
  });
});
