import { describe, expect, it } from 'vitest';
import { type KnobAnalysisRequest, KnobAnalyzer } from '#/engine/analysis/knob-analyzer';
import type { Knob, Scenario } from '#/engine/scenario/schema/scenario';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import callData from '../rpc/scenarios/call';

const call: Scenario = schema.parse(callData);
const rpc = await loadProtocol('rpc');

/** Returns null for an effective knob, otherwise its prerequisite or "nothing". */
function analyze(request: KnobAnalysisRequest, label: string): string | null {
  const analyzer = new KnobAnalyzer(request, rpc);
  const knob = analyzer.knobs.find((candidate) => candidate.label === label);
  if (!knob) throw new Error(`Nothing is called ${label}.`);
  return analyzer.isIneffective(knob) ? (analyzer.findPrerequisite(knob) ?? 'nothing') : null;
}

describe('KnobAnalyzer', () => {
  it('treats a knob that changes the run as effective', () => {
    expect(analyze({ scenario: call }, 'Latency, each way')).toBeNull();
    expect(analyze({ scenario: call }, 'Browser timeout')).toBeNull();
  });

  it('names the prerequisite of an ineffective knob', () => {
    const retries = call.knobs.find(({ id }) => id === 'retries') as Knob;
    expect(analyze({ scenario: call }, retries.label)).toBe('raise “Latency, each way”');
    expect(analyze({ scenario: call, knobs: { latency: 200 } }, retries.label)).toBeNull();
    const dropRequest = { verb: 'drop', message: { from: 'browser', to: 'payment', kind: 'charge', nth: 1 } };
    const script = [{ at: 10_000, command: dropRequest }] as KnobAnalysisRequest['script'];
    expect(analyze({ scenario: call, script }, retries.label)).toBeNull();
  });

  it('finds no prerequisite for an unused parameter or link', () => {
    const unusedKnob: Knob = {
      id: 'dead',
      label: 'Dead slider',
      bind: { param: 'backoffCapUs', scale: 1000 },
      kind: { unit: 'ms', min: 0, max: 2000, step: 1 },
      default: 0,
    };
    const scenario = { ...call, knobs: [...call.knobs.filter(({ id }) => id !== 'retries'), unusedKnob] };
    expect(analyze({ scenario }, 'Dead slider')).toBe('nothing');
    expect(analyze({ scenario: { ...call, workload: [] } }, 'browser to payment: lost')).toBe('nothing');
  });
});
