import { describe, expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { Player } from '#/web/player';
import { ManualTicker } from '#/web/player/manual-ticker.fixture';
import { seek } from './check-stage.fixture';
import { describeViews } from './describe-card';
import { getStageMessages } from './stage-messages';

async function playUntil(lesson: string, atMs: number, knobs: NonNullable<Variant['knobs']> = {}) {
  const scenario = getLessonScenario(lesson);
  const module = await loadProtocol(scenario.protocol);
  const run = new Player({ scenario, module, variant: { knobs }, ticker: new ManualTicker() });
  seek(run, atMs * 1000);
  return run;
}

async function describeCard(id: string, ...args: Parameters<typeof playUntil>): Promise<string> {
  const run = await playUntil(...args);
  return describeViews(run.cards(run.now()).nodes.find((card) => card.id === id)?.views ?? []);
}

describe.each([
  ['unique-ids', 'database', 1_000, /Nora: 408.*\(wrong\)/, { scheme: 'snowflake' }],
  ['cascading', 'database', 8_000, /retries \d+ \(waiting\)/, { retries: 0 }],
  ['timeouts', 'database', 7_000, /user has left \d\d \(waiting\)/, { 'propagate-deadline': true }],
  ['retries', 'phones', 1_700, /56 retry together/, { wait: 'full jitter' }],
  ['circuit-breaker', 'shop', 7_000, /waited for an error 74 \(waiting\)/, { breaker: true }],
  ['bulkheads', 'shop', 9_000, /on orders none \(waiting\)/, { slower: 1 }],
  ['outbox', 'warehouse', 12_000, /Ben no parcel \(wrong\)/, { notification: 'outbox' }],
  ['correct', 'warehouse', 11_000, /\d+ missing/, { outbox: true }],
  ['starting-small', 'shop', 30_000, /4 blocked/, { timeouts: true }],
])('in %s, the card of %s', (lesson, id, atMs, failure, fix) => {
  it('shows the failure', async () => expect(await describeCard(id, lesson, atMs)).toMatch(failure));

  it('does not show it with the fix', async () =>
    expect(await describeCard(id, lesson, atMs, fix)).not.toMatch(failure));
});

describe('rates under load', () => {
  const getTexts = (run: Player, isPlaying: boolean) =>
    getStageMessages(run, isPlaying).map(({ text }) => text);

  it('count the messages of the last second', async () => {
    const run = await playUntil('retries', 3_500);
    expect(getTexts(run, false)).toEqual(['connect 56/s', 'connected 11/s', 'rejection 45/s']);
  });

  it('stay the same between two updates during playback', async () => {
    const run = await playUntil('circuit-breaker', 2_010);
    const [playing, paused] = [getTexts(run, true), getTexts(run, false)];
    seek(run, 2_390_000);
    expect(getTexts(run, true)).toEqual(playing);
    expect(getTexts(run, false)).not.toEqual(paused);
  });
});
