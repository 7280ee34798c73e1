import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { buildConfig } from './build-config';
import { loadProtocol } from './protocol';
import { type Knob, type Scenario, scenario } from './schema/scenario';

const call = scenario.parse(await scenarioLoaders.call()) as Scenario;
const rpc = await loadProtocol('rpc');
const link = call.links[0]?.between as [never, never];
const links = [{ from: link[0], to: link[1] }];
const slider = (id: string, targetId: string, adjusts: 'start' | 'length'): Knob => ({
  id,
  label: id,
  bind: { scripted: targetId, adjusts, scale: 1000 },
  kind: { unit: 'ms', min: 0, max: 1000, step: 10 },
  default: adjusts === 'length' ? 0 : 20,
});
const first = (call.workload ?? [])[0];
if (!first) throw new Error('The scenario makes no call.');
const scripted: Scenario = {
  ...call,
  workload: [{ ...first, id: 'the charge' }],
  script: [
    {
      id: 'cut',
      at: 5_000,
      durationUs: 0,
      command: { verb: 'cut', links },
      endCommand: { verb: 'mend', links },
    },
  ],
  knobs: [
    slider('asks', 'the charge', 'start'),
    slider('length', 'cut', 'length'),
    slider('begins', 'cut', 'start'),
  ],
};

it('adjusts calls and faults by knobs, and skips a fault with no duration', () => {
  const build = (knobs: Record<string, number>) => buildConfig(scripted, rpc, { knobs });
  expect(build({}).workload).toMatchObject([{ at: 20_000 }]);
  expect(build({}).script).toEqual([]);
  expect(build({ asks: 70 }).workload).toMatchObject([{ at: 70_000 }]);
  expect(build({ length: 100, begins: 30 }).script).toMatchObject([
    { at: 30_000, command: { verb: 'cut' } },
    { at: 130_000, command: { verb: 'mend' } },
  ]);
});

it('omits the end of a fault that outlasts the run', () => {
  const short = { ...scripted, stop: { atUs: 100_000 } };
  expect(buildConfig(short, rpc, { knobs: { length: 100 } }).script).toMatchObject([
    { command: { verb: 'cut' } },
  ]);
});

it('offsets a start time by fromUs', () => {
  const bind = { scripted: 'the charge', adjusts: 'start', scale: 1000, fromUs: 400_000 } as const;
  const after = { ...scripted, knobs: [{ ...slider('after', 'the charge', 'start'), bind }] };
  expect(buildConfig(after, rpc, { knobs: { after: 60 } }).workload).toMatchObject([{ at: 460_000 }]);
});

it('adjusts the value of a fault, and skips one without effect', () => {
  const set = (value: number) => ({ verb: 'set', param: 'timeoutUs', value }) as const;
  const script = [{ id: 'wait', at: 5_000, durationUs: 9_000, command: set(3), endCommand: set(1) }];
  const bind = { scripted: 'wait', adjusts: 'value' } as const;
  const slow = { ...scripted, script, knobs: [{ ...slider('wait', 'wait', 'start'), bind, default: 2.5 }] };
  expect(buildConfig(slow, rpc, {}).script).toMatchObject([{ command: set(2.5) }, { command: set(1) }]);
  expect(buildConfig(slow, rpc, { knobs: { wait: 1 } }).script).toEqual([]);
});

it('skips a fault whose parameter condition is not met', () => {
  const cut = { id: 'cut', at: 5_000, durationUs: 9_000, command: { verb: 'cut', links } } as const;
  const only = { param: 'account', is: 'empty' };
  const script = [{ ...cut, endCommand: { verb: 'mend', links } as const, only }];
  const conditional = { ...scripted, script, knobs: [] };
  expect(buildConfig(conditional, rpc, {}).script).toEqual([]);
  expect(buildConfig(conditional, rpc, { params: { account: 'empty' } }).script).toHaveLength(2);
});
