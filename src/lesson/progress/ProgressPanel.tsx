/** What a learner can do with their progress: take it along, bring it back, forget it. It never leaves by itself. */

import { type ChangeEvent, useRef, useState } from 'react';
import { Button, ButtonRow, Dialog } from '#/ui';
import { downloadProgress } from './download';
import styles from './ProgressPanel.module.css';
import { ProgressTrouble } from './ProgressTrouble';
import type { Read } from './reading';
import { learnersProgress, useProgressRemark } from './use-progress';

export function ProgressPanel() {
  const [said, say] = useState('');
  const [asking, ask] = useState(false);
  const remark = useProgressRemark();
  const file = useRef<HTMLInputElement>(null);

  function save(): void {
    downloadProgress();
    say('Your progress is in the file faultline-progress.json.');
  }

  async function load(event: ChangeEvent<HTMLInputElement>): Promise<void> {
    const chosen = event.target.files?.[0];
    if (!chosen) return;
    event.target.value = '';
    try {
      say(whatCameOf(await learnersProgress().imported(await chosen.text()), chosen.name));
    } catch {
      say(`Nothing was changed. The browser could not read ${chosen.name}.`);
    }
  }

  function forget(): void {
    learnersProgress().forget();
    ask(false);
    say('Your progress has been forgotten.');
  }

  return (
    <section className={styles.panel} aria-label="Your progress">
      <ProgressTrouble />
      <ButtonRow className={styles.row}>
        <span aria-hidden="true">Your progress:</span>
        <Button variant="quiet" onClick={save}>
          Save as a file
        </Button>
        <Button variant="quiet" onClick={() => file.current?.click()}>
          Open a file
        </Button>
        <Button variant="quiet" onClick={() => ask(true)}>
          Forget it
        </Button>
      </ButtonRow>
      <input
        ref={file}
        type="file"
        accept="application/json,.json"
        aria-label="A file with progress"
        hidden
        onChange={(event) => void load(event)}
      />
      <p role="status" className={styles.said}>
        {said || remark}
      </p>
      <Dialog
        open={asking}
        onClose={() => ask(false)}
        title="Forget your progress?"
        actions={
          <>
            <Button onClick={() => ask(false)}>Keep it</Button>
            <Button variant="primary" onClick={forget}>
              Delete my progress
            </Button>
          </>
        }
      >
        <p>
          Predictions, answers, tables and saved runs of every lesson go, and your checklist. It can’t be
          undone. Save your progress as a file first if you may want it back.
        </p>
      </Dialog>
    </section>
  );
}

const SHOWN = 3;

function whatCameOf(read: Read, file: string): string {
  if (!read.ok) return `Nothing was changed. ${file} could not be imported: ${read.why}`;
  const { lost } = read;
  if (lost.length === 0) return 'What the file holds has been added to your progress.';
  const more = lost.length > SHOWN ? ` and ${lost.length - SHOWN} more` : '';
  return `What could be read of the file has been added to your progress. These parts could not be read: ${lost.slice(0, SHOWN).join(', ')}${more}.`;
}
