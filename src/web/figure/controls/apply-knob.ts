import type { Scalar } from '#/engine/scenario/knobs';
import type { Run } from '../run';

/** Commits a knob's value and plays the new run. A run that was at its end stays there, to compare results. */
export function applyKnob(run: Run, id: string, value: Scalar): void {
  const hadEnded = run.store.getState().hasEnded;
  if (run.setKnobs({ [id]: value }) !== null) return;
  if (run.scene) run.playAfterChange();
  else if (!hadEnded && !run.store.getState().hasEnded) run.play();
}
