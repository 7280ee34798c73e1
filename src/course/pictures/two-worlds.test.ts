import { describe, expect, it } from 'vitest';
import { scenario as scenarioSchema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import neither from '#/protocols/rpc/scenarios/neither';
import { ms, numbers, type Variant } from '../author';
import { ScenarioRunner } from '../verify/scenario-runner';
import { computePicture } from './compute-picture';
import { type TwoWorldsPicture, twoWorlds } from './two-worlds';

const scenario = scenarioSchema.parse(neither);
const runner = new ScenarioRunner(scenario, await loadProtocol(scenario.protocol));

const requestLost: Variant = { knobs: { 'requests-lost': 100 } };
const replyLost: Variant = { knobs: { 'replies-lost': 100 } };
const slowReply: Variant = { knobs: { 'replies-lost': 0, latency: 150 } };

const compute = (second: Variant, overrides: object = {}) =>
  computePicture(
    twoWorlds({
      viewer: 'the browser',
      runs: { first: requestLost, second },
      visible: ['browser'],
      hidden: ['payment'],
      verdict: (runs) => [runs.map((run) => run.number('charges')).join(' and ')],
      caption: 'A caption.',
      checks: [{ of: 'second', expect: numbers({ charges: 1 }), count: 1 }],
      ...overrides,
    }),
    runner,
  );

describe('a two-worlds picture', () => {
  it('tells the outcomes only while the curtain is lifted', () => {
    const { verdict, picture } = compute(replyLost);
    expect(verdict).toBe('passed');
    expect(picture.frames.map((frame) => [frame.verdict.status, frame.verdict.headline])).toEqual([
      ['degraded', '0 and 1'],
      ['running', 'Which world is which?'],
    ]);
  });

  it('puts an event at the same place in both runs', () => {
    const marks = [{ at: { type: 'completed' }, icon: 'clock' }];
    const [first, second] =
      (compute(replyLost, { marks }).picture as TwoWorldsPicture).frames[0]?.drawing.runs ?? [];
    expect(first?.marks).toHaveLength(1);
    expect(first?.marks).toEqual(second?.marks);
  });

  it('rejects runs that a visible node can tell apart within the drawing', () => {
    expect(() => compute(slowReply)).toThrow(
      'browser can tell the runs apart: nothing more in one, delivered',
    );
    expect(compute(slowReply, { until: 250 * ms }).verdict).toBe('passed');
    expect(() => compute(replyLost, { visible: ['payment'], hidden: ['browser'] })).toThrow(
      'payment can tell',
    );
  });

  it('rejects a band above the curtain that gives a hidden event away', () => {
    const bands = [{ text: 'charged', from: { type: 'persisted' }, row: 'browser' }];
    expect(() => compute(replyLost, { bands })).toThrow('above the curtain differ');
  });
});
