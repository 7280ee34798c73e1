import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { loadProtocol } from '#/protocols';
import type { Knob, Scenario } from '../schema/scenario';
import { scenario as schema } from '../schema/scenario';
import { type IdleQuestion, IdleSettings } from './idle';

const call: Scenario = schema.parse(await scenarioLoaders.call());
const rpc = await loadProtocol('rpc');

/** What is said of a setting, by its label. */
function said(question: IdleQuestion, label: string): string | null {
  const settings = new IdleSettings(question, rpc);
  const knob = settings.knobs.find((each) => each.label === label);
  if (!knob) throw new Error(`Nothing is called ${label}.`);
  return settings.isIdle(knob) ? (settings.first(knob) ?? 'nothing') : null;
}

describe('a setting', () => {
  it('that changes the run is not idle', () => {
    expect(said({ scenario: call }, 'Latency, each way')).toBeNull();
    expect(said({ scenario: call }, 'Browser timeout')).toBeNull();
  });

  it('that matters only after something else says what, and matters then', () => {
    const retries = call.knobs.find(({ id }) => id === 'retries') as Knob;
    expect(said({ scenario: call }, retries.label)).toBe('raise “Latency, each way”');
    expect(said({ scenario: call, knobs: { latency: 200 } }, retries.label)).toBeNull();
    const lost = { verb: 'drop', message: { from: 'browser', to: 'payment', kind: 'charge', nth: 1 } };
    const script = [{ at: 10_000, command: lost }] as unknown as IdleQuestion['script'];
    expect(said({ scenario: call, script }, retries.label)).toBeNull();
  });

  it('that nothing can wake is found: a parameter for pauses that never grow, a link that carries no message', () => {
    const dead: Knob = {
      id: 'dead',
      label: 'Dead slider',
      bind: { param: 'retryCapUs', scale: 1000 },
      kind: { unit: 'ms', min: 0, max: 2000, step: 1 },
      default: 0,
    };
    const scenario = { ...call, knobs: [...call.knobs.filter(({ id }) => id !== 'retries'), dead] };
    expect(said({ scenario }, 'Dead slider')).toBe('nothing');
    expect(said({ scenario: { ...call, workload: [] } }, 'browser to payment: lost')).toBe('nothing');
  });
});
