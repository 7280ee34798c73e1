import { expect, it } from 'vitest';
import { getLessonScenario } from '#/course/results/lesson-results.fixture';
import type { Task } from '#/course/schema/lesson';
import { getNodeLinks } from '#/engine/scenario/faults';
import { nodeId } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { seek } from '#/web/figure/stage/check-scene.fixture';
import { nullTicker, Player } from '#/web/player';
import { takeOpeningSnapshot } from './opening-snapshot';
import { restoreOpening } from './restore-opening';
import { TaskRunner } from './task-runner';

const TASKS: readonly Task[] = [
  { text: 'Watch.' },
  { text: 'Retry.', knobs: { retries: [2, 3] } },
  {
    text: 'Crash it.',
    setup: { 'replies-lost': 0 },
    atUs: 40_000,
    commands: [{ verb: 'crash', nodes: ['payment'] }],
  },
];

const crash = (id: string) => ({ verb: 'crash', node: nodeId(id), disk: 'kept' }) as const;

async function setUp(slug = 'neither', tasks = TASKS, variant = {}) {
  const scenario = getLessonScenario(slug);
  const module = await loadProtocol(scenario.protocol);
  const story = [{ until: { type: 'sent' }, caption: 'Sent.' }] as const;
  const player = new Player({ scenario, module, variant, story, ticker: nullTicker });
  const runner = new TaskRunner(player, tasks);
  runner.watch();
  return {
    player,
    runner,
    getStatus: () => runner.store.getState().status,
    finish: () =>
      seek(
        player,
        player.isEndless ? player.now() + 5 * scenario.playbackUsPerSecond : player.timeScale().end,
      ),
  };
}

it('ticks a task only when the end of a try that meets its goal is played, not during a drag', async () => {
  const { player, runner, getStatus, finish } = await setUp();
  runner.start(1);
  player.previewKnobs({ retries: 1 });
  player.setKnobs({ retries: 1 });
  finish();
  expect(getStatus()).toBe('missed');
  player.previewKnobs({ retries: 2 });
  player.setKnobs({ retries: 2 });
  expect(getStatus()).toBe('open');
  finish();
  expect(getStatus()).toBe('answered');
});

it('puts each delay at the start until the task is answered, and accepts none that is repaired', async () => {
  const pull: Task = { text: 'Pull.', drags: 'link', commands: [{ verb: 'rule' }] };
  const { player, runner, getStatus, finish } = await setUp('neither', [{ text: 'Watch.' }, pull]);
  const links = getNodeLinks(player.scenario, nodeId('payment'));
  const delayInMidRun = (delayUs: number) => {
    player.seek(40_000);
    player.tries?.inject({ verb: 'rule', links, rules: { delayUs } });
    return player.userCommands().map(({ at }) => at);
  };
  runner.start(1);
  expect(delayInMidRun(10_000)).toEqual([0]);
  player.seek(20_000);
  player.dispatch({ verb: 'rule', links, rules: { delayUs: 0 } });
  finish();
  expect(getStatus()).toBe('missed');
  expect(delayInMidRun(20_000)).toEqual([0]);
  finish();
  expect(getStatus()).toBe('answered');
  expect(delayInMidRun(30_000)).toEqual([0, 40_000]);
});

it.each<[string, (player: Player) => void]>([
  ['another knob is changed', (player) => player.setKnobs({ retries: 1 })],
  ['another fault is added', ({ tries }) => tries?.inject(crash('browser'))],
  [
    'its fault is moved',
    ({ tries }) => tries?.play({ commands: [{ at: 90_000, command: crash('payment') }] }),
  ],
])('gives no answer if %s, until the task is reset', async (_, change) => {
  const { player, runner, getStatus, finish } = await setUp();
  runner.start(2);
  player.tries?.inject(crash('payment'));
  change(player);
  finish();
  expect(getStatus()).toBe('missed');
  runner.reset();
  player.tries?.inject(crash('payment'));
  finish();
  expect(getStatus()).toBe('answered');
});

it.each<[number, string, (player: Player) => void]>([
  [1, 'Try a higher value for **Retries**.', (player) => player.setKnobs({ retries: 1 })],
  [1, 'shows what **Timeout** does', (player) => player.setKnobs({ timeout: 300 })],
  [1, 'isn’t about that crash', ({ tries }) => tries?.inject(crash('browser'))],
  [2, 'crash another node', ({ tries }) => tries?.inject(crash('browser'))],
  [2, 'ended without your move', () => {}],
])('answers a wrong move in task %i with “%s”, until the next try', async (index, text, move) => {
  const { player, runner, finish } = await setUp();
  runner.start(index);
  move(player);
  finish();
  expect(runner.store.getState().miss?.text).toContain(text);
  runner.reset();
  expect(runner.store.getState()).toMatchObject({ status: 'open', miss: null });
});

it('starts a task without the last one’s changes, and waits for its fault', async () => {
  const { player, runner, finish } = await setUp();
  runner.start(1);
  player.setKnobs({ retries: 2 });
  player.tries?.inject(crash('browser'));
  runner.start(2);
  expect(player.tries?.current).toEqual({ knobs: { 'replies-lost': 0 }, commands: [] });
  expect([player.now(), player.tries?.isWaiting, player.canUndo()]).toEqual([40_000, true, false]);

  player.seek(90_000);
  player.tries?.inject(crash('browser'));
  player.tries?.inject(crash('payment'));
  finish();
  expect(player.userCommands().map(({ at }) => at)).toEqual([40_000, 90_000]);
});

it('answers a steady task only when the run has played on after the change', async () => {
  const task = { text: 'Try it.', setup: { retries: 1 }, knobs: { retries: 0 }, commands: [{ verb: 'set' }] };
  const { player, runner, getStatus, finish } = await setUp('cascading', [{ text: 'Watch.' }, task], {
    isSteady: true,
  });
  runner.start(1);
  player.seek(player.now() + 100_000);
  expect([getStatus(), player.getKnob('retries'), player.canUndo()]).toEqual(['open', 1, false]);
  player.setKnobs({ retries: 0 });
  expect(getStatus()).toBe('open');
  finish();
  expect(getStatus()).toBe('answered');
});

it.each([
  ['neither', {}, 'payment'],
  ['raft', { isSteady: true }, 'S2'],
])('keeps the faults, tries and ticks of %s across a reload', async (slug, variant, node) => {
  const tasks = [{ text: 'Watch.' }, { text: 'Crash it.', commands: [{ verb: 'crash' }] }];
  const before = await setUp(slug, tasks, variant);
  expect(takeOpeningSnapshot(before.player, before.runner)).toBeNull();
  before.runner.start(1);
  before.player.dispatch(crash(node));
  before.finish();
  const snapshot = JSON.parse(JSON.stringify(takeOpeningSnapshot(before.player, before.runner)));

  const { player, runner, getStatus } = await setUp(slug, tasks, variant);
  expect(restoreOpening(player, runner, snapshot)).toBe(true);
  expect([getStatus(), player.result().nodesDown]).toEqual(['answered', [node]]);
  expect(player.view()).toEqual(before.player.view());
  expect(player.store.getState().tries).toEqual(before.player.store.getState().tries);
});

it.each([
  ['is no snapshot', () => 'text'],
  ['names a task that is gone', (snapshot: object) => ({ ...snapshot, active: 9 })],
  ['has a damaged try', (snapshot: object) => ({ ...snapshot, tries: [{ knobs: {} }] })],
  [
    'names a knob that is gone',
    (snapshot: object) => ({ ...snapshot, run: { knobs: { gone: 1 }, commands: [], at: 0 } }),
  ],
])('starts again if what was stored %s', async (_, damage) => {
  const before = await setUp();
  before.runner.start(1);
  const { player, runner } = await setUp();
  expect(
    restoreOpening(player, runner, damage(takeOpeningSnapshot(before.player, before.runner) ?? {})),
  ).toBe(false);
  expect([player.store.getState().narration, player.isModified()]).toEqual(['ready', false]);
});

it('opens a snapshot of 1.1.0, whose tries have more fields', async () => {
  const { player, runner } = await setUp();
  const played = { knobs: {}, commands: [], outcome: '$10 charged, no answer', limitUs: 1 };
  const tries = [{ ...played, applied: [], status: 'degraded', requestCount: 1, crashSteps: [] }];
  const run = { knobs: { retries: 1 }, commands: [], at: 0 };
  expect(restoreOpening(player, runner, { active: 1, narrationStop: null, run, tries })).toBe(true);
  expect(player.tries?.previous).toEqual(played);
});

it('keeps the tick, but withdraws the answer beside a run that it isn’t about', async () => {
  const { player, runner, finish } = await setUp();
  runner.start(1);
  const states = [2, 3, 0, 2].map((retries) => {
    player.setKnobs({ retries });
    finish();
    return runner.store.getState();
  });
  expect(states.map(({ isAnswerStale }) => isAnswerStale)).toEqual([false, false, true, false]);
  expect(states.every(({ status }) => status === 'answered')).toBe(true);
});

it.each([
  ['neither', {}],
  ['cascading', { isSteady: true }],
])('withdraws an answer in %s as soon as the set-up is back, also after a reload', async (slug, variant) => {
  const tasks = [{ text: 'Watch.' }, { text: 'Try it.', setup: { retries: 1 }, knobs: { retries: 0 } }];
  const { player, runner, finish } = await setUp(slug, tasks, variant);
  runner.start(1);
  player.setKnobs({ retries: 0 });
  finish();
  expect(runner.store.getState()).toMatchObject({ status: 'answered', isAnswerStale: false });
  player.setKnobs({ retries: 1 });
  expect(runner.store.getState()).toMatchObject({ status: 'answered', isAnswerStale: true });
  finish();
  const reloaded = await setUp(slug, tasks, variant);
  restoreOpening(reloaded.player, reloaded.runner, takeOpeningSnapshot(player, runner));
  expect(reloaded.runner.store.getState()).toMatchObject({ status: 'answered', isAnswerStale: true });
});

it('keeps the answer while its own try is played again', async () => {
  const { player, runner, finish } = await setUp();
  runner.start(2);
  player.tries?.inject(crash('payment'));
  finish();
  player.seek(0);
  expect(runner.store.getState()).toMatchObject({ status: 'answered', isAnswerStale: false });
});
