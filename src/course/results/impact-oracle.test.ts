import { expect, it } from 'vitest';
import { formatImpact } from '#/engine/presentation/format-impact';
import { createFormatContext } from '#/engine/presentation/labels';
import { simulateFullRun } from '#/engine/runs/full-run';
import type { TimedCommand } from '#/engine/scenario/faults';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { crashAt } from '#/protocols/spec-results.fixture';
import { findImpactErrors } from './impact-oracle.fixture';
import { getLessonScenario } from './lesson-results.fixture';

const getLinks = (from: string, to: string) => [{ from: nodeId(from), to: nodeId(to) }];
const cut = (from: string, to: string): TimedCommand => ({
  at: 0,
  command: { verb: 'cut', links: getLinks(from, to) },
});
const delay: TimedCommand = {
  at: 0,
  command: { verb: 'rule', links: getLinks('shop', 'payment'), rules: { delayUs: 1000 } },
};

it.each([
  // Its script cuts links.
  ['cap', [], null],
  ['cap', crashAt(0, 'bob'), 'Your crash interrupted Bob.'],
  ['byzantine', crashAt(10, 'A'), 'Your crash found A idle.'],
  ['byzantine', [cut('A', 'D')], 'Your cut stopped no message.'],
  ['byzantine', [cut('A', 'B')], 'Your cut stopped 1 “order” to B.'],
  ['lamport', crashAt(0, 'kitchen'), 'Your crash made Kitchen miss 2 messages.'],
  ['lamport', [delay, cut('payment', 'kitchen')], 'Your delay slowed 2 messages, and your cut stopped 2.'],
  [
    'lamport',
    [delay, cut('payment', 'kitchen'), ...crashAt(0, 'door')],
    'Your faults stopped 2 messages, and slowed 2.',
  ],
])(
  'says what the learner’s faults did in %s, and nothing else passes (%#)',
  async (slug, commands, expected) => {
    const scenario = getLessonScenario(slug);
    const module = await loadProtocol(scenario.protocol);
    const run = simulateFullRun(scenario, module, {}, commands, 10_000);
    const check = (impact: string | null) => findImpactErrors(impact, run.trace ?? [], commands);
    expect(formatImpact(createFormatContext(scenario, module), run)).toBe(expected);
    expect(check(expected)).toEqual([]);
    expect(check('Your cut stopped 99 messages.')).not.toEqual([]);
    if (expected) expect(check(null)).not.toEqual([]);
  },
);
