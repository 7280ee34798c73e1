/** The settings row: a scenario's main knobs and action buttons. */

import { useMemo } from 'react';
import type { Action } from '#/engine/scenario/schema/scenario';
import { getPositionKey } from '#/web/player';
import { Button, cx } from '#/web/ui';
import type { TaskControls } from '../figure-props';
import { useRun, useRunState } from '../run';
import styles from './PrimaryControls.module.css';
import { PrimaryKnob } from './PrimaryKnob';
import { layOutSettings } from './settings-layout';

/** Runs a scenario action. If the action has been applied and can be undone, offers that instead. */
function ActionButton({ action, className }: { action: Action; className: string | undefined }) {
  const run = useRun();
  useRunState(getPositionKey);
  const { command, undo } = action;
  const undoAction = undo === undefined ? undefined : run.scenario.actions.find(({ id }) => id === undo);
  const isApplied =
    undoAction?.command !== undefined && command !== undefined && run.validateCommand(command) !== null;
  const currentAction = isApplied ? undoAction : action;
  // An action that would be rejected only looks disabled: a click shows the reason. It stays enabled after
  // the end, because a new try may find a moment at which it applies.
  const appliesHere = useRunState((s) => !s.hasEnded && s.mode !== 'playing');
  const rejection = appliesHere ? run.validateAction(currentAction) : null;
  return (
    <Button
      className={className}
      data-control={action.label}
      aria-disabled={rejection !== null || undefined}
      onClick={() => void run.runAction(currentAction)}
    >
      {currentAction.label}
    </Button>
  );
}

export interface PrimaryControlsProps {
  /** A phone hides all other controls. */
  needed?: TaskControls | null;
  /** The ids of a task's knobs. On a phone they stay first, so that no other slider takes their place at its end. */
  taskKnobs?: readonly string[] | undefined;
  /** Shows all of the scenario's actions. */
  isLab?: boolean | undefined;
  /** Hides all but the first knob, which sets the story's failure, and keeps their places. */
  isCalm?: boolean;
}

export function PrimaryControls({ isLab = false, isCalm = false, needed, taskKnobs }: PrimaryControlsProps) {
  const run = useRun();
  const layout = useMemo(() => layOutSettings(run.scenario, isLab), [run, isLab]);
  if (layout.knobs.length === 0 && layout.actions.length === 0) return null;
  const [failureKnob] = layout.knobs;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would put its legend on the line above.
    <div role="group" aria-label="Settings" className={styles.row} data-part="primary-controls">
      {layout.knobs.map((knob) => (
        <div
          key={knob.id}
          className={cx(
            styles.control,
            taskKnobs?.includes(knob.id) && styles.own,
            isCalm && knob !== failureKnob && styles.deferred,
            needed && !needed.knobs.includes(knob.id) && styles.unneeded,
          )}
          data-control={knob.label}
        >
          <PrimaryKnob knob={knob} isSelect={layout.selects.has(knob)} />
        </div>
      ))}
      {layout.actions.length > 0 && (
        <div className={cx(styles.actions, isLab && styles.allActions, isCalm && styles.deferred)}>
          {layout.actions.map((action) => (
            <ActionButton
              key={action.id}
              action={action}
              className={cx(needed && !needed.actions.includes(action.id) && styles.unneeded)}
            />
          ))}
        </div>
      )}
    </div>
  );
}
