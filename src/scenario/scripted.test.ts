import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { worldConfig } from './build';
import { loadProtocol } from './protocol';
import { type Knob, type Scenario, scenario } from './schema/scenario';

const call = scenario.parse(await scenarioLoaders.call()) as Scenario;
const rpc = await loadProtocol('rpc');
const link = call.links[0]?.between as [never, never];
const links = [{ from: link[0], to: link[1] }];
const slider = (id: string, scripted: string, moves: 'start' | 'length'): Knob => ({
  id,
  label: id,
  bind: { scripted, moves, scale: 1000 },
  kind: { unit: 'ms', min: 0, max: 1000, step: 10 },
  default: moves === 'length' ? 0 : 20,
});
const first = (call.workload ?? [])[0];
if (!first) throw new Error('The scenario makes no call.');
const world: Scenario = {
  ...call,
  workload: [{ ...first, id: 'the charge' }],
  script: [
    { id: 'cut', at: 5_000, lastsUs: 0, command: { verb: 'cut', links }, ends: { verb: 'mend', links } },
  ],
  knobs: [
    slider('asks', 'the charge', 'start'),
    slider('length', 'cut', 'length'),
    slider('begins', 'cut', 'start'),
  ],
};

it('moves calls and faults by knobs; a fault that lasts no time does not happen', () => {
  const made = (knobs: Record<string, number>) => worldConfig(world, rpc, { knobs });
  expect(made({}).workload).toMatchObject([{ at: 20_000 }]);
  expect(made({}).script).toEqual([]);
  expect(made({ asks: 70 }).workload).toMatchObject([{ at: 70_000 }]);
  expect(made({ length: 100, begins: 30 }).script).toMatchObject([
    { at: 30_000, command: { verb: 'cut' } },
    { at: 130_000, command: { verb: 'mend' } },
  ]);
});

it('gives no end to a fault that outlasts the run', () => {
  const short = { ...world, stop: { atUs: 100_000 } };
  expect(worldConfig(short, rpc, { knobs: { length: 100 } }).script).toMatchObject([
    { command: { verb: 'cut' } },
  ]);
});

it('counts a start from another moment where the knob says so', () => {
  const bind = { scripted: 'the charge', moves: 'start', scale: 1000, fromUs: 400_000 } as const;
  const after = { ...world, knobs: [{ ...slider('after', 'the charge', 'start'), bind }] };
  expect(worldConfig(after, rpc, { knobs: { after: 60 } }).workload).toMatchObject([{ at: 460_000 }]);
});

it('sets what a fault sets, and leaves out one that changes nothing', () => {
  const set = (value: number) => ({ verb: 'set', param: 'timeoutUs', value }) as const;
  const script = [{ id: 'wait', at: 5_000, lastsUs: 9_000, command: set(3), ends: set(1) }];
  const bind = { scripted: 'wait', moves: 'value' } as const;
  const slow = { ...world, script, knobs: [{ ...slider('wait', 'wait', 'start'), bind, default: 2.5 }] };
  expect(worldConfig(slow, rpc, {}).script).toMatchObject([{ command: set(2.5) }, { command: set(1) }]);
  expect(worldConfig(slow, rpc, { knobs: { wait: 1 } }).script).toEqual([]);
});

it('leaves out a fault that belongs to another setting', () => {
  const cut = { id: 'cut', at: 5_000, lastsUs: 9_000, command: { verb: 'cut', links } } as const;
  const only = { param: 'account', is: 'empty' };
  const script = [{ ...cut, ends: { verb: 'mend', links } as const, only }];
  const one = { ...world, script, knobs: [] };
  expect(worldConfig(one, rpc, {}).script).toEqual([]);
  expect(worldConfig(one, rpc, { params: { account: 'empty' } }).script).toHaveLength(2);
});
