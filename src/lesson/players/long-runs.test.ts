/** What the buttons and links of long runs do, on the world of the lesson about load. */

import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { readCatalogue } from '#/course/catalogue/read';
import { Player, stillness } from '#/player';
import { commandsOf } from '#/scenario/action';
import { openLink } from '#/scenario/link/open';
import { measured } from '#/scenario/metrics/totals';
import { wholeRun } from '#/scenario/metrics/whole-run';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { linkOf } from './encode';

const [lesson] = Object.values(
  import.meta.glob<{ default: unknown }>('/lessons/24-cascading/scenario.ts', { eager: true }),
);
const data = lesson?.default;
const scenario: Scenario = schema.parse(data);
const module = await loadProtocol(scenario.protocol);
const second = 1_000_000;
const set = (at: number, param: string, value: number) =>
  ({ at: at * second, command: { verb: 'set', param, value } }) as const;
/** The database has been slow for ten seconds and is well again, and nobody is answered any more. */
const collapse = [set(6, 'slowdown', 3), set(16, 'slowdown', 1)];

describe('the button that rejects calls', () => {
  const press = scenario.actions.find(({ id }) => id === 'less');
  const answeredAtTheEnd = (script: readonly object[]): number => {
    const run = wholeRun(scenario, module, { script: [...collapse, ...script] } as unknown as Variant);
    return run.metrics ? (measured(run.metrics, 'goodput', 34 * second, 38 * second) ?? 0) : 0;
  };
  it.each([18.5, 21, 25])('ends the overload, pressed at %d s', (at) => {
    if (!press) throw new Error('There is no such button.');
    const script = commandsOf(press).map(({ afterUs, command }) => ({ at: at * second + afterUs, command }));
    expect(answeredAtTheEnd(script)).toBeGreaterThan(40);
  });
  it('is not named after less than it does: with half of the calls for as long nobody is answered', () => {
    expect(answeredAtTheEnd([set(20, 'callsPerSecond', 25), set(25, 'callsPerSecond', 50)])).toBe(0);
  });
});

it('a story is told in a run too long to look ahead in, beat by beat', () => {
  const set = (nth: number) => ({ until: { type: 'command', verb: 'set', nth }, caption: '' }) as const;
  const story = new Player({ scenario, module, ticker: stillness, beats: [set(1), set(2)] });
  story.nextBeat(true);
  expect(story.store.getState()).toMatchObject({ beat: 0, at: 6 * second });
  story.nextBeat(true);
  expect(story.store.getState()).toMatchObject({ beat: 1, at: 16 * second });
  expect(story.beatTimes()).toEqual([6 * second, 16 * second]);
});

it('a link to a moment after more than 20,000 events opens', async () => {
  const one = new Player({ scenario, module, ticker: stillness, opening: { atUs: 0 } });
  one.recording.advance(0, undefined, 25_000);
  one.goTo(0, one.recording.frontier(0));
  const { index } = one.store.getState();
  expect(index).toBeGreaterThan(20_000);
  const { catalogue } = readCatalogue({ lessons: [], scenarios: [{ from: 'lesson', data }] });
  const opened = await openLink(linkOf(one) as string, catalogue, loadProtocol);
  expect(opened).toMatchObject({ ok: true, payload: { cursor: { index } }, whole: false });
  if (!opened.ok) return;
  const { payload } = opened;
  const again = new Player({
    scenario,
    module,
    ticker: stillness,
    steps: payload.steps,
    opening: payload.cursor,
  });
  expect(again.view().digest).toBe(one.view().digest);
});

it('setting how many refuse changes what comes of a two-phase commit', async () => {
  const commit: Scenario = schema.parse(await scenarioLoaders['two-phase-commit']());
  const protocol = await loadProtocol(commit.protocol);
  const one = new Player({ scenario: commit, module: protocol, ticker: stillness });
  const decision = () => {
    one.runUntil('end');
    return protocol.observers.decision?.(one.view());
  };
  expect(decision()).toBe('all committed');
  expect(one.set({ refusing: 1 })).toBeNull();
  expect(decision()).toBe('all aborted');
});
