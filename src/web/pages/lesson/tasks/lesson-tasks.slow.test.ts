/**
 * Does every task of every lesson with every gesture, and with the first that works also early, in mid-run and after
 * the end. A lesson's `tests/tasks.txt` has each task's answer above the results of the runs that earn it. Renew it
 * with `npm run lesson -- <slug> --update`, and read the diff.
 */

import { expect, it } from 'vitest';
import { getGoldenPath } from '#/course/node/golden/golden-path';
import { lessons } from '#/course/results/lesson-results.fixture';
import { type LessonData, lessonData } from '#/course/schema/lesson';
import { getScene } from '#/engine/presentation/scenes';
import { formatReason, getDisplayStatus } from '#/engine/results/result';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '#/protocols/load-protocol';
import { seek } from '#/web/figure/stage/check-scene.fixture';
import { findIdleFault } from '#/web/figure/stage/find-idle-fault';
import { getTryKey, nullTicker, Player } from '#/web/player';
import { type Gesture, listGestures } from './gestures.fixture';
import { getTaskControls } from './task-controls';
import { TaskRunner } from './task-runner';

const lessonModules = import.meta.glob<LessonData>('/lessons/*/lesson.ts');

/** How far a try has played when the gesture is made. In a steady run, it is a share of `STEADY_SECONDS`. */
const TIMINGS = { early: 0.02, 'in mid-run': 0.5, 'after the end': 1 };
const STEADY_SECONDS = 12;
/** How long a steady run may play until it shows the answer. */
const MAX_WAIT_SECONDS = 20;

const NUMBER_PATTERN = /\b\d+(?:[.,]\d+)*/g;

const listNumbers = (text: string) =>
  (text.match(NUMBER_PATTERN) ?? []).map((digits) => Number(digits.replaceAll(',', '')));

/** A run that earns a task's tick. */
interface EarningRun {
  readonly gesture: Gesture;
  readonly result: string;
  readonly facts: readonly number[];
  readonly isIdle: boolean;
}

/** Of the results that differ only in their numbers, gives the first and the last. */
function formatRuns(runs: readonly EarningRun[]): string[] {
  const getShape = ({ result }: EarningRun) => result.replace(NUMBER_PATTERN, '');
  return [...new Set(runs.map(getShape))].flatMap((shape) => {
    const [first, ...others] = runs.filter((run) => getShape(run) === shape) as [EarningRun, ...EarningRun[]];
    const last = others.at(-1);
    const line = `   ${first.gesture.name} → ${first.result}`;
    if (!last) return line;
    const result = last.result === first.result ? 'the same' : last.result;
    return [line, `     and ${others.length} more, up to ${last.gesture.name} → ${result}`];
  });
}

const loadData = (slug: string) =>
  (lessonModules[`/lessons/${slug}/lesson.ts`] as () => Promise<LessonData>)();

async function setUp(slug: string, scenario: Scenario) {
  const data = await loadData(slug);
  const tasks = lessonData.shape.tasks.parse(data.tasks) ?? [];
  const module = await loadProtocol(scenario.protocol);
  const variant = getScene(scenario, module).drawStrip ? { isSteady: true } : {};
  const run = new Player({ scenario, module, variant, story: data.story?.steps ?? [], ticker: nullTicker });
  const runner = new TaskRunner(run, tasks);
  runner.watch();
  const wait = (seconds: number) => seek(run, run.now() + seconds * scenario.playbackUsPerSecond);

  function playTo(share: number): void {
    if (run.isEndless) return wait(share * STEADY_SECONDS);
    const { timeAt, lengthMs, end } = run.timeScale();
    seek(run, share === 1 ? end : Math.round(timeAt(share * lengthMs)));
  }

  /** Starts a task on whatever the last attempt has left. Returns the result, or null if the task isn't ticked. */
  function attempt(index: number, gesture: Gesture | null, share?: number): string | null {
    runner.start(index);
    if (share !== undefined) playTo(share);
    gesture?.make();
    const isDone = () => runner.store.getState().status === 'answered';
    if (!run.isEndless) playTo(1);
    else for (let second = 0; second < MAX_WAIT_SECONDS && !isDone(); second++) wait(1);
    if (!isDone()) return null;
    const result = run.result();
    return `${getDisplayStatus(result)}: ${result.text} ${formatReason(result)}`.trim();
  }
  return { run, runner, tasks, attempt, wait, playTo };
}

const hasTasks = await Promise.all(lessons.map(async ([slug]) => 'tasks' in (await loadData(slug))));

it.each(lessons.filter((_, i) => hasTasks[i]))(
  'each task of %s gives its answer whenever it is done',
  async (slug, scenario) => {
    const { run, runner, tasks, attempt, wait, playTo } = await setUp(slug, scenario);
    const lines: string[] = [];
    for (const [index, task] of [...tasks.entries()].slice(1)) {
      const text = `${index + 1}. ${task.text}`;
      expect.soft(attempt(index, null), `“${text}” must need a gesture`).toBeNull();
      runner.start(index);
      const setUpKey = run.tries && getTryKey(run.tries.current);
      const misses = new Map<string | undefined, string>();
      const earning = listGestures(run, task, () => wait(4)).flatMap((gesture): EarningRun[] => {
        const result = attempt(index, gesture);
        const { miss } = runner.store.getState();
        const isMove = !run.tries || getTryKey(run.tries.current) !== setUpKey;
        if (result === null && isMove && !misses.has(miss?.text)) misses.set(miss?.text, gesture.name);
        if (result === null) return [];
        return [
          {
            gesture,
            result,
            facts: Object.values(run.result().numbers),
            isIdle: findIdleFault(run) !== null,
          },
        ];
      });
      expect.soft(misses.get(undefined), `A wrong move in “${text}” must get an answer`).toBeUndefined();
      const gesture = earning.find(({ isIdle }) => !isIdle)?.gesture;
      if (!gesture) {
        expect.soft(gesture, `A gesture must tick “${text}”`).toBeDefined();
        continue;
      }
      const answer = attempt(index, gesture);
      for (const [timing, share] of Object.entries(TIMINGS)) {
        const other = attempt(index, gesture, share);
        // A steady run goes on meanwhile, so its numbers differ.
        if (run.isEndless) expect.soft(other, `“${text}” ${timing}`).not.toBeNull();
        else expect.soft(other, `“${text}” ${timing}`).toBe(answer);
      }
      const shown = earning.flatMap(({ gesture, result, facts }) => [
        ...listNumbers(`${task.text} ${gesture.name} ${result}`),
        ...facts,
      ]);
      const unbacked = listNumbers(task.answer ?? '').filter((number) => !shown.includes(number));
      expect.soft(unbacked, `The runs must show the numbers in “${task.answer}”`).toEqual([]);

      const { knobs, actions } = getTaskControls(task, scenario);
      const hidden = [
        ...scenario.knobs.filter(({ id }) => !knobs.includes(id)),
        ...scenario.actions.filter(({ id }) => !actions.includes(id)),
      ];
      for (const { label } of hidden)
        expect.soft(text, 'A phone hides this control').not.toContain(`**${label}**`);
      lines.push(text, `   Answer: ${task.answer}`, ...formatRuns(earning));
      for (const [miss, name] of misses) lines.push(`   ${name} → Not yet. ${miss}`);
      if (!task.falseFix) continue;
      const broken = listGestures(run, { text, knobs: task.falseFix.knobs }, () => {}).map((fix) => {
        const getOutcome = () => [
          run.result().status === 'violated',
          runner.store.getState().miss?.isFalseFix,
        ];
        attempt(index, fix);
        expect.soft(getOutcome(), `${fix.name} must survive`).toEqual([false, true]);
        runner.breakFalseFix();
        playTo(1);
        expect.soft(getOutcome(), `${fix.name} must break`).toEqual([true, false]);
        return `   ${fix.name}, and break it → ${run.result().text} ${runner.store.getState().miss?.text}`;
      });
      lines.push(`   False fix: ${task.falseFix.text}`, ...broken.slice(0, 1));
    }
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(getGoldenPath('.', slug, 'tasks.txt'));
  },
);
