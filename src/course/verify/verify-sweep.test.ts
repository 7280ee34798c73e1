import { describe, expect, it } from 'vitest';
import type { Authored } from '#/engine/scenario/builders/authored';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import clockStoreData from '#/protocols/time/scenarios/clock-store';
import { type Claim, claim as schema } from '../schema/claim';
import { verifyClaim } from './claims';
import { ScenarioRunner } from './scenario-runner';

const runner = new ScenarioRunner(scenarioSchema.parse(clockStoreData), await loadProtocol('clock-store'));
const verify = (claim: Authored<Claim>) => verifyClaim(runner, schema.parse(claim));

type ClaimOf<K extends Claim['kind']> = Extract<Authored<Claim>, { kind: K }>;

describe('sweep claim', () => {
  const sweepClaim: ClaimOf<'sweep'> = {
    id: 'x',
    kind: 'sweep',
    text: 'Hybrid timestamps lose no write at any latency.',
    knobs: { timestamps: ['hybrid'], latency: [0, 40, 90, 200] },
    seeds: 2,
    checks: [{ property: 'no write loses to an older one', holds: true }],
  };
  it('holds if every run passes, and reports the number of runs', () => {
    expect(verify(sweepClaim)).toEqual({
      verdict: 'passed',
      detail:
        'Tried 4 combinations of settings, each 2 times with different random numbers. The claim holds in all 8 runs.',
    });
  });
  it('fails and names the failing combination', () => {
    const { verdict, detail } = verify({
      ...sweepClaim,
      knobs: { timestamps: ['hybrid', 'wall clock'], latency: [0] },
    });
    expect(verdict).toBe('failed');
    expect(detail).toMatch(/^At timestamps wall clock, latency 0, seed 1: expected: .*\n.*seed 2/);
  });
  it('requires between 2 and 5000 runs', () => {
    const { seeds: _, ...singleSeedClaim } = sweepClaim;
    expect(verify({ ...singleSeedClaim, knobs: { latency: [0] } }).verdict).toBe('failed');
    const manyValues = Array.from({ length: 200 }, (_, i) => i);
    expect(verify({ ...sweepClaim, knobs: { latency: manyValues, slew: manyValues } }).detail).toMatch(
      /more than 5000/,
    );
  });
});
