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
function ActionButton({ action }: { action: Action }) {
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
      data-control={action.label}
      aria-disabled={rejection !== null || undefined}
      onClick={() => void run.runAction(currentAction)}
    >
      {currentAction.label}
    </Button>
  );
}

export interface PrimaryControlsProps {
  /** Shows only a task's controls. */
  only?: TaskControls;
  /** Leaves out a task's controls. */
  except?: TaskControls | null | undefined;
  /** Shows all of the scenario's actions. */
  isLab?: boolean | undefined;
  /** Hides all but the first knob, which sets the story's failure, and keeps their places. */
  isCalm?: boolean;
}

export function PrimaryControls({ isLab = false, isCalm = false, only, except }: PrimaryControlsProps) {
  const run = useRun();
  const layout = useMemo(() => layOutSettings(run.scenario, isLab), [run, isLab]);
  const isShown = (kind: 'knobs' | 'actions', id: string) =>
    only ? only[kind].includes(id) : !except?.[kind].includes(id);
  const knobs = layout.knobs.filter(({ id }) => isShown('knobs', id));
  const actions = layout.actions.filter(({ id }) => isShown('actions', id));
  if (knobs.length === 0 && actions.length === 0) return null;
  const [failureKnob] = layout.knobs;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would put its legend on the line above.
    <div
      role="group"
      aria-label={only ? 'Settings for this task' : 'Settings'}
      className={styles.row}
      data-part="primary-controls"
    >
      {knobs.map((knob) => (
        <div
          key={knob.id}
          className={cx(styles.control, isCalm && knob !== failureKnob && styles.deferred)}
          data-control={knob.label}
        >
          <PrimaryKnob knob={knob} isSelect={layout.selects.has(knob)} />
        </div>
      ))}
      {actions.length > 0 && (
        <div className={cx(styles.actions, isLab && styles.allActions, isCalm && styles.deferred)}>
          {actions.map((action) => (
            <ActionButton key={action.id} action={action} />
          ))}
        </div>
      )}
    </div>
  );
}
