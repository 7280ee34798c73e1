/** Says when progress cannot be kept as it should, and offers what helps; nothing otherwise. */

import { useState } from 'react';
import { Button, cx, Dialog, Notice } from '#/ui';
import { downloadProgress, downloadText } from './download';
import styles from './ProgressPanel.module.css';
import { learnersProgress, useKeeping, useProgressTrouble } from './use-progress';

export interface ProgressTroubleProps {
  /** Said aloud here; one place of a page is enough. */
  spoken?: boolean;
  className?: string | undefined;
}

export function ProgressTrouble({ spoken = false, className }: ProgressTroubleProps) {
  const trouble = useProgressTrouble();
  const { aside, full } = useKeeping();
  const [asking, ask] = useState<Question | null>(null);
  if (trouble === null) return null;

  const download = () =>
    aside.forEach((name, i) => {
      const text = learnersProgress().asideText(name);
      const number = i === 0 ? '' : `-${i + 1}`;
      if (text !== null) downloadText(`faultline-unreadable${number}.json`, text);
    });

  return (
    <Notice
      tone="warning"
      title="Your progress"
      {...(spoken ? { live: 'polite' } : {})}
      className={cx(styles.trouble, className)}
      actions={
        <>
          {aside.length > 0 && (
            <>
              <Button onClick={download}>Download the unreadable part</Button>
              <Button variant="quiet" onClick={() => void learnersProgress().tryAgain()}>
                Try to read it again
              </Button>
              <Button variant="quiet" onClick={() => ask(aboutAside)}>
                Delete it
              </Button>
            </>
          )}
          {full && (
            <>
              <Button onClick={downloadProgress}>Export my progress</Button>
              <Button variant="quiet" onClick={() => ask(aboutRuns)}>
                Delete saved runs
              </Button>
            </>
          )}
        </>
      }
    >
      <p>{trouble}</p>
      {asking && (
        <Dialog
          open
          onClose={() => ask(null)}
          title={asking.title}
          actions={
            <>
              <Button onClick={() => ask(null)}>Keep</Button>
              <Button
                variant="primary"
                onClick={() => {
                  asking.go(aside);
                  ask(null);
                }}
              >
                Delete
              </Button>
            </>
          }
        >
          <p>{asking.words}</p>
        </Dialog>
      )}
    </Notice>
  );
}

interface Question {
  readonly title: string;
  readonly words: string;
  readonly go: (aside: readonly string[]) => void;
}

const aboutAside: Question = {
  title: 'Delete the unreadable part?',
  words:
    'What the lab could read of it is already part of your progress. The rest cannot be brought back, unless you have downloaded it.',
  go: (aside) => {
    for (const name of aside) learnersProgress().deleteAside(name);
  },
};

const aboutRuns: Question = {
  title: 'Delete your saved runs?',
  words:
    'The saved runs of all lessons and of the lab go. Your predictions, answers and tables stay. Export your progress first if you want to keep the runs.',
  go: () => learnersProgress().deleteRuns(),
};
