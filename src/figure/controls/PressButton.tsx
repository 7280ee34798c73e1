/** A button for a fault or a setting. One that can be taken back is called after what pressing it does now. */

import type { Action } from '#/scenario/schema/scenario';
import { Button } from '#/ui';
import { useRun, useRunState } from '../run';

export function PressButton({ action }: { action: Action }) {
  const run = useRun();
  useRunState((s) => `${s.run} ${s.branch} ${s.index}`);
  const { command, undo } = action;
  const back = undo === undefined ? undefined : run.scenario.actions.find(({ id }) => id === undo);
  const done = back?.command !== undefined && command !== undefined && run.refusal(command) !== null;
  const shown = done ? back : action;
  // Pressed all the same, it says why it can't be done now. At the end of a run it goes back to where it can.
  const idle = useRunState((s) => !s.ended && s.mode !== 'playing');
  const refused = idle ? run.refusalOf(shown) : null;
  return (
    <Button aria-disabled={refused !== null || undefined} onClick={() => void run.press(shown)}>
      {shown.label}
    </Button>
  );
}
