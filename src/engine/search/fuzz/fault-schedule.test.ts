import { describe, expect, it } from 'vitest';
import { type NodeId, nodeId, VERBS, type Verb } from '#/engine/sim';
import { type FaultSchedule, generateSchedule } from './fault-schedule';
import type { NemesisConfig } from './nemesis';

const [a, b, c] = ['a', 'b', 'c'].map(nodeId) as [NodeId, NodeId, NodeId];
const config: NemesisConfig = {
  verbs: VERBS,
  nodes: [a, b, c],
  mayCrash: [b, c],
  links: [
    { from: a, to: b },
    { from: b, to: a },
    { from: b, to: c },
    { from: c, to: b },
  ],
  triggers: [{ node: b, on: 'ask' }],
  calls: [{ node: a, op: { f: 'read' } }],
  senders: [a, a, b],
  healthyRules: { loss: 0 },
  eventTimes: [[100_000, 400_000], [200_000]],
  faultsEndAt: 1_000_000,
  driftPpm: 0,
  messageKinds: ['ask', 'answer'],
  maxFaults: 8,
};

const generateMany = (nemesis: NemesisConfig, count = 400): readonly FaultSchedule[] =>
  Array.from({ length: count }, (_, index) => generateSchedule(nemesis, 7, index));

/** Returns the distinct verbs used by the schedules, including those of message faults. */
const getVerbs = (schedules: readonly FaultSchedule[]): readonly string[] => [
  ...new Set(
    schedules.flatMap(({ faults }) =>
      faults.flatMap((fault) => {
        if ('command' in fault) return [fault.command.verb];
        if ('messageVerb' in fault) return [fault.messageVerb];
        return [];
      }),
    ),
  ),
];

describe('generateSchedule', () => {
  it('is determined by the seed and index', () => {
    expect(generateSchedule(config, 7, 5)).toEqual(generateSchedule(config, 7, 5));
    expect(generateSchedule(config, 7, 5)).not.toEqual(generateSchedule(config, 7, 6));
    expect(generateSchedule(config, 8, 5)).not.toEqual(generateSchedule(config, 7, 5));
  });
  it('returns the fault-free baseline for index 0', () => {
    expect(generateSchedule(config, 7, 0)).toEqual({ seed: null, faults: [] });
  });
  it('sorts faults by time and ends them by faultsEndAt', () => {
    for (const { faults } of generateMany(config)) {
      const times = faults.map(({ at }) => at);
      expect(times).toEqual([...times].sort((x, y) => x - y));
      expect(Math.min(0, ...times)).toBe(0);
      expect(Math.max(0, ...times)).toBeLessThanOrEqual(config.faultsEndAt);
    }
  });
  it('generates from one fault to three times maxFaults', () => {
    const schedules = generateMany({ ...config, verbs: ['drop'], calls: [] });
    const sizes = schedules.slice(1).map(({ faults }) => faults.length);
    expect([Math.min(...sizes), Math.max(...sizes)]).toEqual([1, 24]);
  });
});

describe('generated faults', () => {
  it('include every kind if all verbs are allowed', () => {
    const expected: readonly Verb[] = [
      'crash',
      'restart',
      'cut',
      'heal',
      'pause',
      'resume',
      'slow',
      'rule',
      'clock',
      'drop',
      'duplicate',
      'delay',
      'invoke',
      'disarm',
    ];
    expect([...getVerbs(generateMany(config))].sort()).toEqual([...expected].sort());
  });
  it.each<[readonly Verb[]]>([[['drop']], [['crash']], [['cut']], [['delay', 'duplicate']], [[]]])(
    'use exactly the allowed verbs %j',
    (verbs) => {
      expect([...getVerbs(generateMany({ ...config, verbs, calls: [] }))].sort()).toEqual([...verbs].sort());
    },
  );
  it('never crash a protected node or lose a disk', () => {
    const crashes = generateMany(config).flatMap(({ faults }) =>
      faults.flatMap((fault) =>
        'command' in fault && fault.command.verb === 'crash' ? [fault.command] : [],
      ),
    );
    expect(crashes.length).toBeGreaterThan(50);
    expect(crashes.filter(({ disk, node }) => disk === 'lost' || node === a)).toEqual([]);
    expect(crashes.some(({ afterEffect }) => afterEffect !== undefined)).toBe(true);
  });
  it('end by restarting every node that may crash', () => {
    const finalEvents = generateMany(config)[3]?.faults.filter(({ at }) => at === config.faultsEndAt) ?? [];
    for (const node of [b, c]) {
      expect(finalEvents).toContainEqual({ at: config.faultsEndAt, command: { verb: 'restart', node } });
    }
  });
});
