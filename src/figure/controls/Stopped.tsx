/** Beside play: why the engine could not go on, in its own sentence. The region is always there, so that it is spoken. */

import { Button, Notice } from '#/ui';
import { useRun, useRunState } from '../run';
import styles from './TimeBar.module.css';

export function Stopped() {
  const run = useRun();
  const why = useRunState((s) => s.stopped ?? null);
  const canUndo = useRunState((s) => s.canUndo);
  const cure = canUndo ? (
    <Button onClick={() => run.undo()}>Undo the last change</Button>
  ) : (
    <Button onClick={() => run.reset()}>Start the run again</Button>
  );
  return (
    <div role="status" className={why === null ? undefined : styles.stopped} data-part="stopped">
      {why !== null && (
        <Notice tone="warning" title="The run can’t go on" actions={cure}>
          <p>{why}</p>
        </Notice>
      )}
    </div>
  );
}
