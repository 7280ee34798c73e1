/** An exercise's hints, one at a time, and its reference solution. */

import { useState } from 'react';
import { type ExerciseProgress, getProgressStore } from '#/web/progress';
import { InlineCode } from '#/web/question/InlineCode';
import { Button, ButtonRow, Disclosure } from '#/web/ui';
import { CodeEditor } from './CodeEditor';
import type { CatalogEntry } from './catalog';
import styles from './Exercise.module.css';
import { getSource } from './exercise-sources';
import { recordSolutionView } from './starting-points';
import { Paragraphs } from './Task';

interface Props {
  entry: CatalogEntry;
  progress: ExerciseProgress;
}

export function Hints({ entry, progress }: Props) {
  const { slug, exercise, stage } = entry;
  const { hints, explanation } = exercise;
  const [isSolutionOpen, setIsSolutionOpen] = useState(false);
  const hasMoreHints = progress.hints < hints.length;
  return (
    <div className={styles.text}>
      <h2>Hints</h2>
      <ol aria-live="polite">
        {hints.slice(0, progress.hints).map((hint) => (
          <li key={hint}>
            <InlineCode text={hint} />
          </li>
        ))}
      </ol>
      <ButtonRow>
        <Button
          unavailable={!hasMoreHints}
          onClick={() => getProgressStore().showHints(slug, progress.hints + 1)}
        >
          {hasMoreHints ? `Show hint ${progress.hints + 1} of ${hints.length}` : 'No more hints'}
        </Button>
      </ButtonRow>
      <h2>Solution</h2>
      {stage !== null && (
        <p>
          Stuck? Each stage can also start from our solution of the stage before it. Choose that under “Start
          from”, below the editor.
        </p>
      )}
      <p>
        If you hand this in for an assignment, your teacher sees whether you opened our solution.
        {(stage ?? 0) > 1 && ' It includes our solutions of the earlier stages.'}
      </p>
      <Disclosure
        summary={progress.isSolved ? 'Compare with our solution' : 'Show our solution'}
        onToggle={(isOpen) => {
          setIsSolutionOpen(isOpen);
          if (isOpen) recordSolutionView(entry, getProgressStore());
        }}
      >
        <div className={styles.text}>
          <Paragraphs texts={explanation} />
          {isSolutionOpen && (
            <CodeEditor
              className={styles.solution}
              label="Our solution"
              value={getSource(slug, 'solution')}
            />
          )}
        </div>
      </Disclosure>
    </div>
  );
}
