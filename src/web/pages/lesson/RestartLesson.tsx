import { useState } from 'react';
import { flushSync } from 'react-dom';
import { restartLesson } from '#/web/progress/progress';
import { getProgressStore } from '#/web/progress/use-progress';
import { Button, Dialog, ResetIcon } from '#/web/ui';
import { useLesson } from './LessonContext';

/** A button that clears one lesson's progress, after asking. */
export function RestartLesson({ slug }: { slug: string }) {
  const [isConfirming, setIsConfirming] = useState(false);
  const puzzleIds = useLesson().puzzles.map(({ puzzle }) => puzzle.id);

  function restart(): void {
    // Closing the dialog returns the focus to the button, so it must close before the heading takes the focus.
    flushSync(() => setIsConfirming(false));
    getProgressStore().restartPuzzles(puzzleIds);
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
          This clears your answers in this lesson, and puts its puzzles back at their start. Your wins and
          marks stay. Your first quiz answers stay on record, and your review schedule and the other lessons
          don’t change.
        </p>
      </Dialog>
    </div>
  );
}
