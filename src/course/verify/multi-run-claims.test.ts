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

describe('threshold claim', () => {
  const createTwoWrites = (gapMs: number) => ({
    workload: [
      { at: 1_500_000, node: 'alice', op: { f: 'write', value: 1 } },
      { at: 1_500_000 + gapMs * 1_000, node: 'alice', op: { f: 'write', value: 2 } },
    ],
  });
  const thresholdClaim: ClaimOf<'threshold'> = {
    id: 'x',
    kind: 'threshold',
    text: 'From 40 ms on the update is delivered.',
    knob: 'latency',
    from: 0,
    to: 100,
    step: 20,
    check: { count: { type: 'delivered', kind: 'gossip' }, atLeast: 1 },
    rows: [{ label: 'any gap', variant: createTwoWrites(100), holdsFrom: 40 }],
  };
  it('fails if the check holds below the threshold or fails above it', () => {
    expect(verify(thresholdClaim)).toMatchObject({
      verdict: 'failed',
      detail: expect.stringMatching(/^any gap: at 0 it should not/),
    });
    const impossibleCheck = { count: { type: 'crashed' }, atLeast: 1 } as const;
    expect(verify({ ...thresholdClaim, check: impossibleCheck }).detail).toMatch(/at 40 it should hold/);
  });
  it('requires the threshold to lie inside the range', () => {
    const [row] = thresholdClaim.rows;
    if (!row) throw new Error('Expected a row.');
    expect(verify({ ...thresholdClaim, rows: [{ ...row, holdsFrom: 0 }] }).verdict).toBe('failed');
    expect(verify({ ...thresholdClaim, rows: [{ ...row, holdsFrom: 101 }] }).verdict).toBe('failed');
  });
  it('holds if the check flips exactly at the threshold', () => {
    // A receives the first write at 1,510 ms and B the second at 1,600 ms. Replication to B arrives first if
    // it takes less than the gap.
    const check = {
      earlier: { type: 'sent', kind: 'write', to: 'B' },
      later: { type: 'delivered', to: 'B', kind: 'gossip' },
    };
    const rows = [{ label: 'a gap of 100 ms', variant: createTwoWrites(100), holdsFrom: 100 }];
    expect(verify({ ...thresholdClaim, to: 200, check, rows } as ClaimOf<'threshold'>)).toMatchObject({
      verdict: 'passed',
    });
  });
});
