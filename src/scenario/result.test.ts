import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { finish } from './finish';
import { loadProtocol } from './protocol';
import { resultAt, resultText } from './result';
import { type Scenario, scenario, type Variant } from './schema/scenario';

const call = scenario.parse(await scenarioLoaders.call()) as Scenario;
const rpc = await loadProtocol('rpc');

const end = (variant: Variant = {}, own: Partial<Scenario> = {}) => {
  const asked = { ...call, ...own };
  return resultAt(asked, rpc, { ...finish(asked, rpc, variant), metrics: null });
};

describe('the result of a run', () => {
  it('is said by the protocol, in the words of the scenario where it has some', () => {
    expect(end()?.outcome).toBe('charged and known');
    expect(end()?.says).toMatch(/^Charged 1 time, and the/);
    expect(end({}, { results: { 'charged and known': 'All is well.' } })?.says).toBe('All is well.');
  });
  it('is nothing where nobody tells', () => {
    expect(resultAt(call, { ...rpc, tellers: {} }, { ...finish(call, rpc), metrics: null })).toBeNull();
  });
  it('has its numbers in the sentence, with their nouns', () => {
    expect(resultText('{n|charge|charges} of {all}', { n: 1, all: 3 })).toBe('1 charge of 3');
    expect(resultText('{n|charge|charges}', { n: 0 })).toBe('0 charges');
    expect(resultText('{missing}', { n: 0 })).toBe('{missing}');
  });
});
