/**
 * The panel with a scenario's main knobs and action buttons. Once playback has started, the result
 * updates while a slider is dragged.
 */

import type { Action, Knob, Scenario } from '#/scenario/schema/scenario';
import { Button, cx } from '#/ui';
import { useRun, useRunState } from '../run';
import styles from './PrimaryControls.module.css';
import { PrimaryKnob } from './PrimaryKnob';

/** Runs a scenario action. If the action has been applied and can be undone, offers that instead. */
function ActionButton({ action }: { action: Action }) {
  const run = useRun();
  useRunState((s) => `${s.recordingId} ${s.branch} ${s.index}`);
  const { command, undo } = action;
  const undoAction = undo === undefined ? undefined : run.scenario.actions.find(({ id }) => id === undo);
  const isApplied =
    undoAction?.command !== undefined && command !== undefined && run.validateCommand(command) !== null;
  const currentAction = isApplied ? undoAction : action;
  // An action that would be rejected only looks disabled: a click shows the reason. At the end of a run it
  // stays enabled, because a click then seeks back to where the action applies.
  const isPausedMidRun = useRunState((s) => !s.hasEnded && s.mode !== 'playing');
  const rejection = isPausedMidRun ? run.validateAction(currentAction) : null;
  return (
    <Button aria-disabled={rejection !== null || undefined} onClick={() => void run.runAction(currentAction)}>
      {currentAction.label}
    </Button>
  );
}

export interface PrimaryControlsProps {
  /** The ids of the knobs to show. Defaults to the scenario's. */
  knobs?: readonly string[] | undefined;
  /** Shows all of the scenario's actions. */
  isLab?: boolean | undefined;
}

const MAX_DEFAULT_KNOBS = 4;

const isSlider = ({ kind }: Knob) => typeof kind === 'object' && 'min' in kind;

/** Returns the primary knobs, sliders first. Without `ids`, takes the scenario's first four. */
export function getPrimaryKnobs(
  scenario: Scenario,
  ids: readonly string[] | undefined = scenario.primaryKnobs,
): readonly Knob[] {
  const knobs = ids
    ? ids.flatMap((id) => scenario.knobs.filter((knob) => knob.id === id))
    : scenario.knobs.filter((knob) => !knob.advanced).slice(0, MAX_DEFAULT_KNOBS);
  return [...knobs.filter(isSlider), ...knobs.filter((knob) => !isSlider(knob))];
}

/** Omits actions that only undo another, because they share that action's button. */
export const getAllActions = ({ actions }: Scenario): readonly Action[] =>
  actions.filter(({ id }) => !actions.some(({ undo }) => undo === id));

export function getPrimaryActions({ primaryActions, actions }: Scenario): readonly Action[] {
  if (primaryActions) return primaryActions.flatMap((id) => actions.filter((action) => action.id === id));
  return actions.filter((action) => action.primary);
}

export function PrimaryControls({ knobs, isLab = false }: PrimaryControlsProps) {
  const run = useRun();
  const { scenario } = run;
  const visibleKnobs = getPrimaryKnobs(scenario, knobs).filter(
    ({ only }) => !only || run.getKnob(only.knob) === only.is,
  );
  const actions = isLab ? getAllActions(scenario) : getPrimaryActions(scenario);
  useRunState((s) => s.recordingId);
  if (visibleKnobs.length === 0 && actions.length === 0) return null;
  // Three buttons don't fit next to three knobs.
  const needsActionRow = visibleKnobs.length > 2 && actions.length > 2;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would put its legend on the line above.
    <div role="group" aria-label="Make it fail" className={styles.panel} data-part="primary-controls">
      <div
        className={cx(styles.knobs, needsActionRow && styles.actionsOnOwnRow)}
        data-crowded={needsActionRow ? '' : undefined}
      >
        {visibleKnobs.map((knob) => (
          <PrimaryKnob key={knob.id} knob={knob} />
        ))}
        {actions.length > 0 && (
          <div className={cx(styles.actions, isLab && styles.allActions)}>
            {actions.map((action) => (
              <ActionButton key={action.id} action={action} />
            ))}
          </div>
        )}
      </div>
    </div>
  );
}
