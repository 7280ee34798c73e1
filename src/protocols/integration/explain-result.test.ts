import { describe, expect, it } from 'vitest';
import { explainResult } from '#/engine/analysis/explain-result';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { getFaultCommands, type NodeFault, type TimedCommand } from '#/engine/scenario/faults';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { nodeId } from '#/engine/sim';
import outboxData from '../checkout/scenarios/outbox';
import byzantineData from '../generals/scenarios/byzantine';
import { loadProtocol } from '../load-protocol';
import pacelcData from '../register/scenarios/pacelc';
import neitherData from '../rpc/scenarios/neither';
import shardingData from '../sharding/scenarios/sharding';

const scenario = schema.parse(outboxData);
const module = await loadProtocol('checkout');

const fault = (node: string, kind: NodeFault, atUs?: number) =>
  getFaultCommands(scenario, nodeId(node), kind, atUs);
const skewClock: TimedCommand = {
  at: 100_000,
  command: { verb: 'clock', node: nodeId('shop'), stepUs: 5_000_000 },
};

function explain(knobs: Variant['knobs'], steps: readonly TimedCommand[]) {
  const result = getResult(scenario, module, simulateFullRun(scenario, module, { knobs }, steps));
  return explainResult({ scenario, variant: { knobs }, steps }, module, result);
}

describe('explainResult', () => {
  it.each<readonly [string, Variant['knobs'], readonly TimedCommand[], readonly string[]]>([
    ["the scenario's own fault", {}, [], ['Shop crashed']],
    ['no fault that changes nothing', {}, [skewClock, ...fault('warehouse', 'delay')], ['Shop crashed']],
    [
      'no scripted fault that a knob has switched off',
      { down: 0 },
      fault('warehouse', 'crash'),
      ['Warehouse crashed'],
    ],
    [
      'two faults that each lose a parcel',
      {},
      fault('warehouse', 'partition'),
      ['Shop crashed', 'the link Shop–Warehouse was cut'],
    ],
    ['a failure slider', { down: 0, lost: 60 }, [skewClock], ['“Messages lost” is 60 %']],
    ['nothing in a run that ends well', { down: 0 }, fault('warehouse', 'delay'), []],
  ])('blames %s', (_, knobs, steps, causes) => {
    expect(explain(knobs, steps).causes).toEqual(causes);
  });

  it('blames only one of two faults that are each enough', () => {
    const steps = [...fault('warehouse', 'crash', 0), ...fault('warehouse', 'partition', 0)];
    expect(explain({ down: 0 }, steps).causes).toHaveLength(1);
  });

  it('says that an added fault changes nothing only if the result is the same without it', () => {
    expect(explain({}, fault('warehouse', 'delay')).noChangeNote).toBe(
      'The added fault doesn’t change this.',
    );
    expect(explain({}, fault('warehouse', 'partition')).noChangeNote).toBeUndefined();
    expect(explain({}, []).noChangeNote).toBeUndefined();
  });

  it('sets apart the failed requests that the named faults did not cause', () => {
    expect(explain({}, []).detail).toBe('Cause: Shop crashed. 1 of 4 customers got no answer.');
    expect(explain({ notification: 'outbox' }, fault('warehouse', 'crash')).detail).toBe(
      'Cause: Warehouse crashed. Because of another fault: 1 of 4 customers got no answer.',
    );
  });

  it('names a broken assumption only if the fault that breaks it matters', () => {
    const wipe = (name: string): TimedCommand[] => [
      { at: 1_000_000, command: { verb: 'crash', node: nodeId(name), disk: 'lost' } },
      { at: 1_000_000, command: { verb: 'restart', node: nodeId(name) } },
    ];
    expect(explain({}, wipe('shop')).detail).toMatch(/^Cause: Shop lost its disk\. .*disks that survive/);
    expect(explain({}, wipe('warehouse')).detail).not.toMatch(/disk/);
  });
});

describe('a run that would have gone wrong without the learner', () => {
  async function explainLesson(
    data: unknown,
    knobs: Variant['knobs'],
    faults: readonly (readonly [string, NodeFault, number])[],
  ) {
    const base = schema.parse(data);
    const protocol = await loadProtocol(base.protocol);
    const steps = faults.flatMap(([node, kind, at]) => getFaultCommands(base, nodeId(node), kind, at));
    const result = getResult(base, protocol, simulateFullRun(base, protocol, { knobs }, steps));
    return explainResult({ scenario: base, variant: { knobs }, steps }, protocol, result);
  }

  it('blames a lie only if it arrived', async () => {
    expect((await explainLesson(byzantineData, {}, [])).causes).toEqual(['A lies to C']);
    const { text, causes } = await explainLesson(byzantineData, {}, [['C', 'delay', 0]]);
    expect(text).toBe('B pays, and C doesn’t pay.');
    expect(causes).toEqual([expect.stringMatching(/delayed/)]);
  });

  it('does not blame a client’s crash for a violation that also happens without it', async () => {
    const { text, causes, detail } = await explainLesson(pacelcData, {}, [['ann', 'crash', 0]]);
    expect(text).toMatch(/^Bob saw the old \$10/);
    expect(causes).toEqual([]);
    expect(detail).toBe('This happens even without a fault. Ann crashed, so 1 request doesn’t count.');
  });

  it('blames a slider only if fewer requests fail without it', async () => {
    const crashShard = async (node: string) =>
      (await explainLesson(shardingData, { hot: 20 }, [[node, 'crash', 2_000_000]])).causes;
    expect(await crashShard('shard0')).toEqual(['Shard A crashed']);
    expect(await crashShard('shard1')).toEqual(['“Viral share” is 20 %', 'Shard B crashed']);
  });

  it('does not blame lost replies if the request never arrived', async () => {
    const { text, causes } = await explainLesson(neitherData, { 'replies-lost': 100 }, [
      ['payment', 'crash', 10_000],
    ]);
    expect(text).toMatch(/^Nothing was charged/);
    expect(causes).toEqual([expect.stringMatching(/crashed$/)]);
  });
});
