/**
 * The "More settings" section: every knob that is not a primary control. In the playground, a knob with no effect on
 * the run shows what to change first. If nothing would help and the scenario doesn't declare the knob, it is
 * hidden.
 */

import { useState } from 'react';
import type { Scalar } from '#/engine/scenario/knobs';
import type { Knob } from '#/engine/scenario/schema/scenario';
import { capitalize } from '#/engine/text';
import { Select } from '#/web/ui';
import { useRun, useRunState } from '../run';
import { applyKnob } from './apply-knob';
import { KnobFields } from './KnobFields';
import styles from './KnobPanel.module.css';
import type { KnobEffects } from './knob-effects';
import { formatKnobEffect, useKnobEffects } from './knob-effects';

interface LinkKnobsProps {
  /** Labelled like "S1 to S2: latency". */
  knobs: readonly Knob[];
  effects: KnobEffects;
  getValue: (knob: Knob) => Scalar;
  onChange: (id: string, value: Scalar) => void;
  onDrag: (id: string, value: Scalar) => void;
}

const getDirection = ({ label }: Knob): string => label.slice(0, label.lastIndexOf(': '));

/** Shortens the label "S1 to S2: latency" to "Latency". */
function withShortLabel(knob: Knob): Knob {
  const label = knob.label.slice(getDirection(knob).length + 2);
  return { ...knob, label: capitalize(label) };
}

/**
 * Shows the knobs of one link direction at a time, because a scenario may have forty directions with seven
 * knobs each.
 */
function LinkKnobs({ knobs, effects, getValue, onChange, onDrag }: LinkKnobsProps) {
  const directions = [...new Set(knobs.map(getDirection))];
  const [selected, setSelected] = useState<string | null>(null);
  const isIneffective = ({ id }: Knob) => effects.byKnobId.get(id)?.isIneffective === true;
  const getKnobs = (direction: string) => knobs.filter((knob) => getDirection(knob) === direction);
  const direction =
    selected ??
    directions.find((candidate) => !getKnobs(candidate).every(isIneffective)) ??
    directions[0] ??
    '';
  const visibleKnobs = getKnobs(direction);
  const isUnused = visibleKnobs.every(isIneffective);
  const getHint = (knob: Knob) => {
    if (isUnused || !isIneffective(knob)) return null;
    const { bind } = knob;
    return 'order' in bind
      ? 'Matters only if a message can overtake another.'
      : 'Changes nothing in this run.';
  };
  return (
    <section className={styles.knobs} aria-label="One direction of a link">
      <div className={styles.grid}>
        <Select
          label="Link"
          value={direction}
          options={directions.map((value) => ({ value, label: value }))}
          hint={
            isUnused
              ? `In this run, no message goes from ${direction}, so these settings change nothing.`
              : undefined
          }
          onChange={setSelected}
        />
      </div>
      <KnobFields
        knobs={visibleKnobs.map(withShortLabel)}
        getValue={getValue}
        onChange={onChange}
        onDrag={onDrag}
        hint={getHint}
        disabled={isUnused}
      />
    </section>
  );
}

export function KnobPanel({ knobs }: { knobs: readonly Knob[] }) {
  const run = useRun();
  useRunState((s) => `${s.revision} ${knobs.map(({ id }) => run.getKnob(id))}`);
  const effects = useKnobEffects();
  const getValue = ({ id }: Knob) => run.getKnob(id);
  const onChange = (id: string, value: Scalar) => applyKnob(run, id, value);
  const onDrag = (id: string, value: Scalar) => run.previewKnobs({ [id]: value });
  const isLinkKnob = (knob: Knob) =>
    effects !== null && 'links' in knob.bind && !effects.isScenarioKnob(knob);
  const isVisible = (knob: Knob) => {
    if (!effects || effects.isScenarioKnob(knob) || getValue(knob) !== knob.default) return true;
    const effect = effects.byKnobId.get(knob.id);
    return effect ? !effect.isIneffective || typeof effect.prerequisite === 'string' : false;
  };
  const linkKnobs = knobs.filter(isLinkKnob);
  return (
    <div className={styles.knobs}>
      <KnobFields
        knobs={knobs.filter((knob) => !isLinkKnob(knob) && isVisible(knob))}
        getValue={getValue}
        onChange={onChange}
        onDrag={onDrag}
        hint={(knob) => formatKnobEffect(effects?.byKnobId.get(knob.id))}
      />
      {effects && linkKnobs.length > 0 && (
        <LinkKnobs
          knobs={linkKnobs}
          effects={effects}
          getValue={getValue}
          onChange={onChange}
          onDrag={onDrag}
        />
      )}
      {effects && (
        <p role="status" className={styles.analysisStatus}>
          {effects.isAnalyzing && 'Looking for more settings that matter in this run…'}
        </p>
      )}
    </div>
  );
}
