import { describe, expect, test } from 'vitest';
import { buildConfig } from '#/engine/scenario/build-config';
import { Recording } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { isNotable } from '../format/entries';
import { sampleScenario } from '../sample-scenario.fixture';
import { getLatestEntries } from './LogPanel';

const module = await loadProtocol('rpc');
const recording = new Recording(buildConfig(sampleScenario, module), module.protocol);
recording.advance();
const { trace } = recording;

describe('getLatestEntries', () => {
  test('returns the latest notable entries and whether there are more', () => {
    const notable = trace.filter(isNotable);
    expect(getLatestEntries(trace, sampleScenario, 100)).toEqual({ entries: notable, hasMore: false });
    expect(getLatestEntries(trace, sampleScenario, notable.length)).toEqual({
      entries: notable,
      hasMore: false,
    });
    expect(getLatestEntries(trace, sampleScenario, 3)).toEqual({ entries: notable.slice(-3), hasMore: true });
    expect(getLatestEntries([], sampleScenario, 3)).toEqual({ entries: [], hasMore: false });
  });
  test('includes timers when asked for all entries', () => {
    const { entries } = getLatestEntries(trace, sampleScenario, trace.length, true);
    expect(entries).toEqual(trace);
    expect(entries.some((e) => e.type === 'timer set')).toBe(true);
    expect(trace.filter(isNotable).some((e) => e.type === 'timer set')).toBe(false);
  });
});
