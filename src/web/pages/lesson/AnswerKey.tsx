/** A lesson's answers, for the last page of a printed handout. Verification has checked each of them. */

import type { ReactNode } from 'react';
import { getChoices } from '#/course/grading/choices';
import { startBreak } from '#/course/puzzles/break';
import { formatDesign, listDesigns } from '#/course/puzzles/defend';
import { describeMoves } from '#/course/puzzles/describe-play';
import { isSoundDesign, type LoadedPuzzle } from '#/course/puzzles/solution';
import type { Question } from '#/course/schema/quiz';
import { loadPuzzles } from '#/web/pages/puzzles/load-puzzles';
import { useLesson } from './LessonContext';
import styles from './LessonFooter.module.css';
import { InlineCode } from '#/web/question/InlineCode';

/** Returns the right answer in the words of the printed question. */
function describeAnswer(question: Question, formatSetting: (id: string, value: unknown) => string): string {
  switch (question.kind) {
    case 'predict':
    case 'transfer':
    case 'diagnose':
      return getChoices(question)
        .options.flatMap(({ isCorrect, text }) => (isCorrect ? text.replace(/\.$/, '') : []))
        .join('; ');
    case 'order': {
      const countBefore = (id: string): number =>
        Math.max(
          0,
          ...(question.events.find((event) => event.id === id)?.after ?? []).map(
            (other) => countBefore(other) + 1,
          ),
        );
      const events = question.events.toSorted((a, b) => countBefore(a.id) - countBefore(b.id));
      return events.map(({ text }) => text.replace(/\.$/, '')).join(' → ');
    }
    case 'adversary':
      return (question.hints.at(-1) ?? '').replace(/\.$/, '');
    case 'strongest-model':
      return question.expects === 'none' ? 'None of the models' : `The model: ${question.expects}`;
    case 'linearization-points':
      return question.expects === 'none' ? 'No placement works' : 'A placement exists';
    case 'place-partition':
      return `For example: ${question.solution.map((side) => side.join(', ')).join(' | ')}`;
    case 'tune':
      return `For example: ${Object.entries(question.solution)
        .map(([id, value]) => formatSetting(id, value))
        .join(', ')}`;
    case 'fill-clocks':
      return question.events.map(({ id }, i) => `${id}: ${question.expected[i]?.join(', ')}`).join('; ');
  }
}

/** Returns a Break's shortest win, or every design that holds in a Defend, with the reason. */
function describeSolution({ puzzle, solution, module }: LoadedPuzzle): string {
  if (puzzle.kind === 'defend') {
    const sound = listDesigns(puzzle).filter(({ id }) => isSoundDesign(solution, id));
    const answer = sound.map((design) => formatDesign(puzzle, design)).join('. Or: ') || 'No design holds';
    return `${answer}. ${puzzle.explanation}`;
  }
  const win = startBreak(puzzle, module).replay(solution.moves);
  const steps = describeMoves(win).map(({ move, outcome }, i) => `(${i + 1}) ${move}. ${outcome}`);
  return [...steps, win.createJudge().findText(puzzle.explanations)].join(' ');
}

/** Rejects if the lesson's puzzles can't be fetched. */
export const loadAnswerKey = async (slug: string): Promise<ReactNode> => (
  <AnswerKey puzzles={await loadPuzzles(slug)} />
);

function AnswerKey({ puzzles }: { puzzles: readonly LoadedPuzzle[] }) {
  const { prediction, quiz, scenario } = useLesson().data;
  function formatSetting(id: string, value: unknown): string {
    const { label = id, kind } = scenario.knobs.find((knob) => knob.id === id) ?? {};
    if (kind === 'switch') return `${label} ${value ? 'on' : 'off'}`;
    if (Array.isArray(kind)) return `${label} ${kind.find((option) => option.value === value)?.label}`;
    return `${label} ${value} ${kind?.unit ?? ''}`.trim();
  }
  const toEntry = (label: string, question: Question) => ({
    label: `${label}: ${question.name}`,
    text: `${describeAnswer(question, formatSetting)}. ${question.reason}`,
  });
  const entries = [
    toEntry('Prediction', prediction),
    ...puzzles.map((loaded, i) => ({
      label: `Puzzle ${i + 1}: ${loaded.puzzle.title}`,
      text: describeSolution(loaded),
    })),
    ...quiz.map((question, i) => toEntry(`Question ${i + 1}`, question)),
  ];
  return (
    <section className={styles.key} data-part="answer-key">
      <h2>Answer key</h2>
      <dl>
        {entries.map(({ label, text }) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>
              <InlineCode text={text} />
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
