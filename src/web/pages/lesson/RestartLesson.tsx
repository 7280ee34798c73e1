import { useState } from 'react';
import { flushSync } from 'react-dom';
import { getGoalKey, getHarderGoal } from '#/course/puzzles/harder-goal';
import { isPlaygroundKey } from '#/course/puzzles/playground-keys';
import type { HarderGoal } from '#/course/schema/puzzle';
import { restartLesson } from '#/web/progress/progress';
import { getProgressStore } from '#/web/progress/use-progress';
import { replaceSearch } from '#/web/router';
import { Button, Dialog, ResetIcon } from '#/web/ui';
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
  const [isConfirming, setIsConfirming] = useState(false);
  const lesson = useLesson();

  function restart(): void {
    // Closing the dialog returns the focus to the button, so it must close before the heading takes the focus.
    flushSync(() => setIsConfirming(false));
    // The query names the harder goals that are open.
    replaceSearch('');
    getProgressStore().restartPuzzles(listPlayKeys(lesson));
    getProgressStore().update(slug, restartLesson);
    document.querySelector<HTMLElement>('main h1')?.focus();
  }

  return (
    <div className="screen-only">
      <Button variant="quiet" icon={<ResetIcon size={16} />} onClick={() => setIsConfirming(true)}>
        Start this lesson again
      </Button>
      <Dialog
        open={isConfirming}
        onClose={() => setIsConfirming(false)}
        title="Start this lesson again?"
        actions={
          <>
            <Button onClick={() => setIsConfirming(false)}>Keep my progress</Button>
            <Button variant="primary" onClick={restart}>
              Start again
            </Button>
          </>
        }
      >
        <p>
          This clears your answers in this lesson, and puts its puzzles and goals back at their start. Your
          wins and marks stay. Your first quiz answers stay on record, and your review schedule and the other
          lessons don’t change.
        </p>
      </Dialog>
    </div>
  );
}
