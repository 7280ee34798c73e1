import { assert, expect, test } from 'vitest';
import { startBreak } from '#/course/puzzles/break';
import { loadCoursePuzzle, loadCoursePuzzles } from '#/course/puzzles/course-puzzles.fixture';
import { findDecidingEvent } from '#/course/puzzles/deciding-event';
import { listDefences } from '#/course/puzzles/defend';
import { findAttack } from '#/course/puzzles/find-attack';
import { getBreakOutcome, getTrialOutcome } from '#/course/puzzles/outcome';
import { getTrialResults, type LoadedPuzzle } from '#/course/puzzles/solution';
import { getDayEnding, getQuestionEnding, type TimedEnding } from '#/course/puzzles/timed-ending';
import { lessons } from '#/course/results/lesson-results.fixture';
import type { BreakPuzzle, DefendPuzzle } from '#/course/schema/puzzle';
import type { Question } from '#/course/schema/quiz';
import { countMatches } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import { drawLoad } from './draw-load';
import { drawExcerpt, drawMoves } from './draw-messages';
import { getHistory } from './get-history';

/** Lists a Break's solution, or the attacks that defeat a Defend's defences. */
function listWins({ puzzle, module, solution }: LoadedPuzzle) {
  if (!module || puzzle.kind === 'live') return [];
  if (puzzle.kind === 'break') {
    const play = startBreak(puzzle, module).replay(solution.moves);
    return [{ id: puzzle.id, play, outcome: getBreakOutcome(puzzle, play) }];
  }
  return listDefences(puzzle).flatMap((defence) =>
    puzzle.trials.flatMap((trial, i) => {
      const play =
        getTrialResults(solution, defence.id)[i]?.moves &&
        findAttack({ puzzle, module, solution }, defence, i);
      return play
        ? {
            id: `${puzzle.id}, ${defence.id}`,
            play,
            outcome: getTrialOutcome(puzzle, trial, play.createJudge()),
          }
        : [];
    }),
  );
}

test.each((await loadCoursePuzzles()).flatMap(listWins))(
  '$id names its deciding event, and has a true diagram',
  ({ play, outcome }) => {
    expect(
      findDecidingEvent(play, { decidedBy: outcome.decidedBy }),
      'Give the outcome a decidedBy',
    ).toBeDefined();
    const { messages } = drawMoves(play).run;
    expect(messages.filter(({ fate }) => fate === 'in flight')).toHaveLength(play.position.waiting.length);
    expect(messages.filter(({ from, until }) => !(0 < from && from < until && until < 100))).toEqual([]);
  },
);

test('draws a dropped message as lost', async () => {
  const { puzzle, module } = await loadCoursePuzzle<BreakPuzzle>('neither', 'pay-twice');
  const play = startBreak(puzzle, module).replay([
    'deliver charge 1 browser>payment',
    'drop receipt 1 payment>browser',
    'wait',
  ]);
  expect(drawMoves(play).run.messages.map(({ fate }) => fate)).toEqual(['delivered', 'lost', 'in flight']);
});

test('charts a long queue that has emptied by the end of its run', async () => {
  const { puzzle, module } = await loadCoursePuzzle<DefendPuzzle>('cascading', 'recover-without-help');
  const defence = listDefences(puzzle).find(({ id }) => id === 'never 200');
  assert(defence && puzzle.trials[0]);
  const ending = getDayEnding(puzzle, module, defence, puzzle.trials[0]);
  const { end } = ending;
  expect(getHistory(ending).kind).toBe('chart');
  const queue = drawLoad(end, 2).run.series[1]?.[0]?.values ?? [];
  expect(Math.max(...queue.map(Number))).toBeGreaterThan(7);
  expect(queue.at(-1)).toBeLessThan(2);
});

test('shades an overload, in which calls go on and answers stop', async () => {
  const scenario = lessons.find(([slug]) => slug === 'timeouts')?.[1];
  assert(scenario);
  const { end } = getQuestionEnding(
    { scenario, module: await loadProtocol(scenario.protocol), variant: {} },
    [],
  );
  const { bands, series } = drawLoad(end, 1).run;
  expect(bands).toMatchObject([{ from: expect.closeTo(23, 0), until: 100 }]);
  expect(series).toHaveLength(1);
  const [calls, answered] = series[0] ?? [];
  expect(calls?.values.at(-1)).toBeGreaterThan(20);
  expect(answered?.values[1]).toBeGreaterThan(20);
  expect(answered?.values.at(-1)).toBe(0);
});

function expectPicture(ending: TimedEnding): void {
  const source = getHistory(ending);
  if (!('decidingEvent' in source)) return;
  expect(ending.end.hasTrace).toBe(true);
  const { messages } = drawExcerpt(source, source.decidingEvent).run;
  expect(messages.length).toBeLessThanOrEqual(40);
  if (countMatches({ type: 'sent' }, ending.end.trace) > 40) expect(messages.length).toBeGreaterThan(0);
}

test('has a chart or a short diagram for every scripted day', async () => {
  for (const { puzzle, module } of await loadCoursePuzzles()) {
    if (!module || puzzle.kind !== 'defend') continue;
    for (const defence of listDefences(puzzle).slice(0, 2))
      for (const trial of puzzle.trials) expectPicture(getDayEnding(puzzle, module, defence, trial));
  }
});

const quizzes = import.meta.glob<{ quiz: Question[]; reserve?: Question[] }>('/lessons/*/lesson.ts');

test.each(lessons)('has a chart or a short diagram for every prediction in %s', async (slug, scenario) => {
  const { quiz = [], reserve = [] } = (await quizzes[`/lessons/${slug}/lesson.ts`]?.()) ?? {};
  expect(quiz).not.toEqual([]);
  const module = await loadProtocol(scenario.protocol);
  for (const question of [...quiz, ...reserve].filter((each) => each.kind === 'predict'))
    expectPicture(
      getQuestionEnding(
        { scenario, module, variant: question.variant },
        question.options.flatMap(({ checks }) => checks),
      ),
    );
});
