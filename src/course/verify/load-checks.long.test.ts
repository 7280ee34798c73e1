/** Tests checks and claims on load measures, including runs too long to retain their trace. */

import { describe, expect, it } from 'vitest';
import { formatMeasure } from '#/engine/metrics/measures';
import { evaluateCheck } from '#/engine/results/evaluate-check';
import { formatCheck } from '#/engine/results/format-check';
import { runToEnd } from '#/engine/runs/finished-run';
import { type Check, check as checkSchema } from '#/engine/scenario/schema/check';
import { type Scenario, scenario as schema } from '#/engine/scenario/schema/scenario';
import cascadingHighLoadData from '#/protocols/cascade/high-load.fixture';
import { loadProtocol } from '#/protocols/load-protocol';
import serviceData from '#/protocols/service/scenarios/service';
import { claim as claimSchema } from '../schema/claim';
import { verifyClaim } from './claims';
import { findFirstMatches } from './find-first-matches';
import { verifyDeterminism, verifyScripts, verifySeeking } from './replay';
import { ScenarioRunner } from './scenario-runner';

const service: Scenario = schema.parse(serviceData);
const module = await loadProtocol('service');
const run = runToEnd(service, module);
const evaluate = (input: Record<string, unknown>) =>
  evaluateCheck(checkSchema.parse(input) as Check, run, service, module);
const normalPeriod = { from: 0, to: 5_000_000 };
const slowPeriod = { from: 5_000_000, to: 8_000_000 };

describe('measure check', () => {
  it('compares a measure with inclusive bounds', () => {
    const { actual } = evaluate({ measure: 'p99', ...normalPeriod, atMost: 1 });
    expect(actual).toMatch(/^\d+ ms$/);
    const [normalP50, slowP50] = [normalPeriod, slowPeriod].map((period) =>
      Number.parseFloat(evaluate({ measure: 'p50', ...period, atMost: 1 }).actual),
    );
    expect(normalP50).toBeLessThan(slowP50 as number);
    expect(evaluate({ measure: 'rate', ...normalPeriod, atLeast: 5, atMost: 30 }).holds).toBe(true);
    expect(evaluate({ measure: 'rate', ...normalPeriod, atLeast: 31 }).holds).toBe(false);
    expect(evaluate({ measure: 'rate', ...normalPeriod, atMost: 5 }).holds).toBe(false);
    const rate = Number.parseFloat(evaluate({ measure: 'rate', from: 0, to: 1_000_000, atLeast: 0 }).actual);
    expect(evaluate({ measure: 'rate', from: 0, to: 1_000_000, atLeast: rate, atMost: rate }).holds).toBe(
      true,
    );
  });
  it('measures the given node', () => {
    const latePeriod = { from: 8_000_000, to: 9_000_000 };
    expect(evaluate({ measure: 'saturation', node: 'service', ...latePeriod, atLeast: 1 }).holds).toBe(true);
    expect(evaluate({ measure: 'saturation', ...slowPeriod, atLeast: 0 })).toEqual({
      holds: false,
      actual: 'there was nothing to measure',
    });
    expect(() => evaluate({ measure: 'rate', node: 'nobody', ...normalPeriod, atLeast: 0 })).toThrow(
      'no node called nobody',
    );
  });
  it('requires a bound and an interval of whole buckets', () => {
    expect(() => evaluate({ measure: 'rate', ...normalPeriod })).toThrow('no bound');
    expect(() => evaluate({ measure: 'rate', from: 0, to: 150_000, atLeast: 0 })).toThrow('whole 200 ms');
    expect(() => evaluate({ measure: 'rate', from: 200_000, to: 200_000, atLeast: 0 })).toThrow(
      'whole 200 ms',
    );
  });
  it('fails if the protocol has no meter', () => {
    const unmetered = runToEnd(service, { ...module, meter: undefined as never });
    expect(
      evaluateCheck({ measure: 'rate', ...normalPeriod, atLeast: 0 }, unmetered, service, module).holds,
    ).toBe(false);
  });
  it('is formatted with units', () => {
    const text = formatCheck({ measure: 'errors', ...normalPeriod, node: 'service' as never, atMost: 0.25 });
    expect(text).toBe('errors at service from 0 to 5 s: at most 25 %');
    expect([0.1667, 0.5].map((x) => formatMeasure('errors', x))).toEqual(['16.7 %', '50 %']);
    expect([1667.4, 12.04, 3.007].map((x) => formatMeasure('rate', x))).toEqual([
      '1,667 per second',
      '12 per second',
      '3.01 per second',
    ]);
  });
});

describe('claim about load', () => {
  const runner = new ScenarioRunner(service, module);
  const verify = (input: object) => verifyClaim(runner, claimSchema.parse({ id: 'x', text: 'X.', ...input }));
  const createMedianChecks = (atMost: number) => [{ measure: 'p50', ...normalPeriod, atMost }];
  it('holds or fails according to the run', () => {
    expect(verify({ kind: 'run', variant: {}, checks: createMedianChecks(1000) }).verdict).toBe('passed');
    expect(verify({ kind: 'run', variant: {}, checks: createMedianChecks(1) })).toMatchObject({
      verdict: 'failed',
      detail: expect.stringMatching(/^Expected: p50 from 0 to 5 s: at most 1 ms\. Actual: \d+ ms\.$/),
    });
  });
  it('works in a sweep over seeds', () => {
    const sweep = { kind: 'sweep', knobs: { retries: [0, 2] }, seeds: 5 };
    expect(verify({ ...sweep, checks: createMedianChecks(1000) }).verdict).toBe('passed');
    expect(verify({ ...sweep, checks: createMedianChecks(100) }).verdict).toBe('failed');
  });
});

describe('run without a retained trace', async () => {
  const cascading: Scenario = schema.parse(cascadingHighLoadData);
  const script = cascading.script
    ?.slice(0, 1)
    .map((item) => ({ ...item, at: 2_000_000 })) as Scenario['script'];
  const scenario: Scenario = { ...cascading, stop: { atUs: 8_000_000 }, script };
  const runner = new ScenarioRunner(scenario, await loadProtocol('cascade'));
  const longRun = runner.run();
  it('supports property and measure checks, but throws for trace checks', () => {
    expect(longRun.hasTrace).toBe(false);
    expect(() => longRun.trace).toThrow('discarded because of its length');
    const rate = { measure: 'rate', from: 0, to: 8_000_000, atLeast: 1900, atMost: 2100 } as const;
    expect(runner.getFailures([rate, { property: 'every call is answered', holds: false }], {})).toEqual([]);
    expect(() => runner.getFailures([{ count: { type: 'sent' }, atLeast: 1 }], {})).toThrow(
      'discarded because of its length',
    );
  });
  it('still supports replays and finding events', () => {
    const variants = [{ label: 'it', variant: {} }];
    expect(
      [verifyDeterminism, verifySeeking, verifyScripts].map((verify) => verify(runner, variants).verdict),
    ).toEqual(['passed', 'passed', 'passed']);
    expect(findFirstMatches(runner, {}, [{ type: 'crashed' }, { type: 'command' }])).toMatchObject([
      null,
      { at: 2_000_000 },
    ]);
  });
});
