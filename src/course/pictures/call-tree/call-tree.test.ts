import { describe, expect, it } from 'vitest';
import { scenario } from '#/engine/scenario/schema/scenario';
import scenarioData from '#/protocols/cascade/scenarios/cascading';
import { loadProtocol } from '#/protocols/load-protocol';
import { cut, set, type Variant } from '../../author';
import { ScenarioRunner } from '../../verify/scenario-runner';
import { computePicture } from '../compute-picture';
import { PictureRun } from '../picture-run';
import { type CallTreePicture, callTree, type TreeDrawing, type WaterfallDrawing } from './call-tree';
import { findCalls } from './calls';

const runner = new ScenarioRunner(scenario.parse(scenarioData), await loadProtocol('cascade'));
const oneCall: Variant = {
  knobs: { rate: 0, slowdown: 1 },
  workload: [{ at: 1000, node: 'users', op: { f: 'call' } }],
};
const common = { verdict: () => ['Done.'] as const, caption: 'A caption.', checks: [] };
const draw = (definition: Parameters<typeof computePicture>[0]) =>
  (computePicture(definition, runner).picture as CallTreePicture).frames[0]?.drawing;

describe('callTree', () => {
  it('hangs each retry under the call that caused it', () => {
    const { levels, calls, extra } = draw(
      callTree({
        ...common,
        variant: {
          ...oneCall,
          script: [{ at: 0, command: cut([{ from: 'database', to: 'stock' }]) }],
        },
        tree: {
          requests: { type: 'sent', kind: 'request' },
          levels: { web: 'Web', orders: 'Orders', stock: 'Stock', database: 'Database' },
          describeExtra: String,
        },
      }),
    ) as TreeDrawing;
    expect(levels.map(({ detail }) => detail)).toEqual([
      '1 request',
      '3 requests',
      '9 requests',
      '27 requests',
    ]);
    for (const [i, call] of calls.entries()) {
      const children = calls.filter(({ parent }) => parent === i);
      expect(children).toHaveLength(call.level < 3 ? 3 : 0);
      expect(children[1]?.at ?? call.at).toBe(call.at);
    }
    expect(calls.filter(({ isFirst }) => isFirst)).toHaveLength(4);
    expect(extra?.text).toBe('26');
  });

  it.each([
    [1, [0, 1, 0]],
    ['waterfall', [0, 1, 2]],
  ] as const)('fills lanes: %s, and cuts spans off at the end of the axis', (lanes, expected) => {
    const spans = [0, 20, 40, 100].map((fromUs) => ({ fromUs, parts: [['work', 40 + 2 * fromUs]] as const }));
    const { rows } = draw(
      callTree({
        ...common,
        variant: oneCall,
        timeline: {
          parts: { work: { tone: 'ok' } },
          untilUs: 100,
          rows: () => [{ label: 'Pool', lanes, spans }],
        },
      }),
    ) as WaterfallDrawing;
    expect(rows[0]?.spans.map(({ lane }) => lane)).toEqual(expected);
    expect(rows[0]?.spans.at(-1)?.parts).toEqual([{ part: 'work', from: 40, until: 100 }]);
  });
});

describe('findCalls', () => {
  it('matches the replies of queued requests by their fields', () => {
    const burst: Variant = {
      knobs: { rate: 100, slowdown: 1 },
      params: { workDistribution: 'constant' },
      script: [{ at: 200_000, command: set('callsPerSecond', 0) }],
    };
    const run = new PictureRun(runner, burst, '', undefined);
    const calls = findCalls(run, { type: 'sent', kind: 'request', to: 'database' }, ['call', 'attempt']);
    let freeUs = 0;
    const waits = calls.map(({ arrivedUs, reply }) => {
      const startUs = Math.max(freeUs, Number(arrivedUs));
      freeUs = startUs + 12_000;
      expect(reply?.sentUs).toBe(freeUs);
      return startUs - Number(arrivedUs);
    });
    expect(Math.max(...waits)).toBeGreaterThan(12_000);
  });
});
