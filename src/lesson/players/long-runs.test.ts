/** Tests actions, stories and links on the long runs of the cascading failure lesson. */

import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { parseCatalogue } from '#/course/parse-catalogue';
import { nullTicker, Player } from '#/player';
import { getActionCommands } from '#/scenario/action-commands';
import { simulateFullRun } from '#/scenario/full-run';
import { openLink } from '#/scenario/link/open';
import { computeMeasure } from '#/scenario/metrics/totals';
import { loadProtocol } from '#/scenario/protocol';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';
import { createShareLink } from './encode-link';

const [lesson] = Object.values(
  import.meta.glob<{ default: unknown }>('/lessons/24-cascading/scenario.ts', { eager: true }),
);
const data = lesson?.default;
const scenario: Scenario = schema.parse(data);
const module = await loadProtocol(scenario.protocol);
const second = 1_000_000;
const set = (at: number, param: string, value: number) =>
  ({ at: at * second, command: { verb: 'set', param, value } }) as const;
/** Slows the database for ten seconds. The system stays overloaded after it recovers. */
const collapse = [set(6, 'slowdown', 3), set(16, 'slowdown', 1)];

describe('the load-shedding action', () => {
  const action = scenario.actions.find(({ id }) => id === 'less');
  const getFinalGoodput = (script: NonNullable<Variant['script']>): number => {
    const run = simulateFullRun(scenario, module, { script: [...collapse, ...script] });
    return run.metrics ? (computeMeasure(run.metrics, 'goodput', 34 * second, 38 * second) ?? 0) : 0;
  };
  it.each([18.5, 21, 25])('ends the overload when pressed at %d s', (at) => {
    if (!action) throw new Error('There is no such button.');
    const script = getActionCommands(action).map(({ afterUs, command }) => ({
      at: at * second + afterUs,
      command,
    }));
    expect(getFinalGoodput(script)).toBeGreaterThan(40);
  });
  it('is not matched by halving the load for the same duration', () => {
    expect(getFinalGoodput([set(20, 'callsPerSecond', 25), set(25, 'callsPerSecond', 50)])).toBe(0);
  });
});

it('steps through a story in a run that is too long to simulate ahead', () => {
  const set = (nth: number) => ({ until: { type: 'command', verb: 'set', nth }, caption: '' }) as const;
  const story = new Player({ scenario, module, ticker: nullTicker, story: [set(1), set(2)] });
  story.nextStoryStep(true);
  expect(story.store.getState()).toMatchObject({ storyStep: 0, at: 6 * second });
  story.nextStoryStep(true);
  expect(story.store.getState()).toMatchObject({ storyStep: 1, at: 16 * second });
  expect(story.storyStepTimes()).toEqual([6 * second, 16 * second]);
});

it('opens a link to a position after more than 20,000 events', async () => {
  const player = new Player({ scenario, module, ticker: nullTicker, opening: { atUs: 0 } });
  player.recording.advance(0, undefined, 25_000);
  player.goTo(0, player.recording.frontier(0));
  const { index } = player.store.getState();
  expect(index).toBeGreaterThan(20_000);
  const { catalogue } = parseCatalogue({ lessons: [], scenarios: [{ source: 'lesson', data }] });
  const opened = await openLink(createShareLink(player) as string, catalogue, loadProtocol);
  expect(opened).toMatchObject({ ok: true, payload: { cursor: { index } }, isFullyReplayed: false });
  if (!opened.ok) return;
  const { payload } = opened;
  const reopened = new Player({
    scenario,
    module,
    ticker: nullTicker,
    steps: payload.steps,
    opening: payload.cursor,
  });
  expect(reopened.view().digest).toBe(player.view().digest);
});

it('aborts a two-phase commit when one participant is set to refuse', async () => {
  const commit: Scenario = schema.parse(await scenarioLoaders['two-phase-commit']());
  const protocol = await loadProtocol(commit.protocol);
  const player = new Player({ scenario: commit, module: protocol, ticker: nullTicker });
  const getDecision = () => {
    player.runUntil('end');
    return protocol.observers.decision?.(player.view());
  };
  expect(getDecision()).toBe('all committed');
  expect(player.setKnobs({ refusing: 1 })).toBeNull();
  expect(getDecision()).toBe('all aborted');
});
