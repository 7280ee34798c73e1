import { getGoalKey, getHarderGoal } from '#/course/puzzles/harder-goal';
import { isPlaygroundKey } from '#/course/puzzles/playground-keys';
import type { HarderGoal } from '#/course/schema/puzzle';
import { restartLesson } from '#/web/progress/progress';
import { getProgressStore } from '#/web/progress/use-progress';
import { replaceSearch } from '#/web/router';
import { ConfirmButton, ResetIcon } from '#/web/ui';
import { type Lesson, useLesson } from './LessonContext';

/** Lists the keys under which the plays of a lesson's puzzles, harder goals and playground are saved. */
function listPlayKeys({ slug, puzzles }: Lesson): string[] {
  const listGoalKeys = (id: string, goal?: HarderGoal) => (goal ? [getGoalKey(id, goal)] : []);
  const savedKeys = Object.keys(getProgressStore().store.getState().progress.puzzles);
  return [
    ...puzzles.flatMap(({ puzzle }) => [puzzle.id, ...listGoalKeys(puzzle.id, getHarderGoal(puzzle))]),
    ...savedKeys.filter((key) => isPlaygroundKey(key, slug)),
  ];
}

/** A button that clears one lesson's progress, after asking. */
export function RestartLesson({ slug }: { slug: string }) {
  const lesson = useLesson();

  function restart(): void {
    // The query names the harder goals that are open.
    replaceSearch('');
    getProgressStore().restartPuzzles(listPlayKeys(lesson));
    getProgressStore().update(slug, restartLesson);
    document.querySelector<HTMLElement>('main h1')?.focus();
  }

  return (
    <div className="screen-only">
      <ConfirmButton
        label="Start this lesson again"
        icon={<ResetIcon size={16} />}
        question="Start this lesson again?"
        cancelLabel="Keep my progress"
        confirmLabel="Start again"
        onConfirm={restart}
      >
        This clears your answers in this lesson, and puts its puzzles and goals back at their start. Your wins
        stay, and a finished lesson stays finished. Your first quiz answers stay on record, and your review
        schedule and the other lessons don’t change.
      </ConfirmButton>
    </div>
  );
}
