/**
 * "Make it fail": the two to four knobs of a scenario that matter, and up to three buttons for faults. A knob belongs to
 * the whole run: before the first Play it only sets it, afterwards the result changes while it is dragged.
 */

import type { ReactNode } from 'react';
import type { Action, Knob, Scenario } from '#/scenario/schema/scenario';
import { cx } from '#/ui';
import { useRun, useRunState } from '../run';
import styles from './Front.module.css';
import { FrontKnob } from './FrontKnob';
import { PressButton } from './PressButton';

export interface FrontProps {
  /** Ids of knobs, where a section has others in front than its scenario. */
  knobs?: readonly string[] | undefined;
  /** What stands at the right of the title instead of what the run says for itself. */
  hint?: ReactNode;
  /** With everything that the scenario offers to press. */
  lab?: boolean | undefined;
}

const IN_SIGHT = 4;

const isSlider = ({ kind }: Knob) => typeof kind === 'object' && 'min' in kind;

/** Sliders first; what a scenario does not name is taken in its order. */
export function frontKnobs(
  scenario: Scenario,
  named: readonly string[] | undefined = scenario.front,
): readonly Knob[] {
  const found = named
    ? named.flatMap((id) => scenario.knobs.filter((knob) => knob.id === id))
    : scenario.knobs.filter((knob) => !knob.more).slice(0, IN_SIGHT);
  return [...found.filter(isSlider), ...found.filter((knob) => !isSlider(knob))];
}

/** An action that takes another back stands in that one's place, once that is done. */
export const allActions = ({ actions }: Scenario): readonly Action[] =>
  actions.filter(({ id }) => !actions.some(({ undo }) => undo === id));

export function frontActions({ press, actions }: Scenario): readonly Action[] {
  if (press) return press.flatMap((id) => actions.filter((action) => action.id === id));
  return actions.filter((action) => action.primary);
}

export function Front({ knobs, hint, lab = false }: FrontProps) {
  const run = useRun();
  const { scenario } = run;
  const shown = frontKnobs(scenario, knobs).filter(({ only }) => !only || run.knob(only.knob) === only.is);
  const actions = lab ? allActions(scenario) : frontActions(scenario);
  useRunState((s) => s.run);
  if (shown.length === 0 && actions.length === 0) return null;
  // Three buttons beside three knobs would stand on top of each other.
  const isCrowded = shown.length > 2 && actions.length > 2;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would put its legend on the line above.
    <div role="group" aria-label="Make it fail" className={styles.front} data-part="front">
      <div className={styles.head}>
        <b aria-hidden="true">Make it fail</b>
        <span aria-live="polite">{hint ?? <Hint hasSlider={shown.some(isSlider)} />}</span>
      </div>
      <div
        className={cx(styles.knobs, shown.length > 3 && styles.four, isCrowded && styles.crowded)}
        data-crowded={isCrowded ? '' : undefined}
      >
        {shown.map((knob) => (
          <FrontKnob key={knob.id} knob={knob} />
        ))}
        {actions.length > 0 && (
          <div className={cx(styles.presses, lab && styles.all)}>
            {actions.map((action) => (
              <PressButton key={action.id} action={action} />
            ))}
          </div>
        )}
      </div>
    </div>
  );
}

function Hint({ hasSlider }: { hasSlider: boolean }) {
  const { scenario } = useRun();
  const begun = useRunState((s) => s.begun);
  const leftOut = useRunState((s) => s.leftOut);
  const unchanged = useRunState((s) => s.unchanged);
  if (leftOut > 0) {
    return leftOut === 1 ? 'One thing you did no longer fits' : `${leftOut} things you did no longer fit`;
  }
  if (begun && unchanged) return unchanged === true ? 'That changed nothing in this run' : unchanged;
  if (scenario.hint) return scenario.hint;
  return begun ? `${hasSlider ? 'Drag' : 'Press'} one to change the result` : 'Set these, then press Play';
}
