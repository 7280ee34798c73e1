/** A system's settings. Each holds for the whole run, and is a move, so Undo and Reset cover it. */

import { groups } from 'd3-array';
import { useState } from 'react';
import { type LabSystem, SEED_SETTING } from '#/course/lab/lab-system';
import { addMoves, removeMoves } from '#/course/puzzles/live-moves';
import { formatNode } from '#/engine/presentation/labels';
import { formatWithUnit, type Scalar } from '#/engine/scenario/knobs';
import type { Knob } from '#/engine/scenario/schema/scenario';
import { CompactSlider } from '#/web/puzzle/controls/CompactSlider';
import type { LiveRun } from '#/web/puzzle/live/use-live-run';
import { Disclosure, NumberField, Select, Slider, Switch } from '#/web/ui';
import styles from './LabPanel.module.css';

const MAX_SEED = 2 ** 32 - 1;

interface SettingsProps {
  run: LiveRun;
  system: LabSystem;
}

const RestartHint = () => <p className={styles.hint}>Changing a setting starts the run again.</p>;

function bindSetting(run: LiveRun, { id, default: initial }: Pick<Knob, 'id' | 'default'>) {
  const withValue = (value: Scalar) =>
    (value === initial ? removeMoves : addMoves)(run.edits.committedMoves, [{ type: 'setting', id, value }]);
  return {
    value:
      run.edits.moves.filter((move) => move.type === 'setting').find((move) => move.id === id)?.value ??
      initial,
    preview: (value: Scalar) => run.actions.preview(withValue(value)),
    commit: (value: Scalar) => run.actions.release(withValue(value)),
    cancel: () => run.actions.preview(null),
  };
}

function KnobField({ run, system, knob }: SettingsProps & { knob: Knob }) {
  const { kind, label, help, only } = knob;
  const { value, preview, commit, cancel } = bindSetting(run, knob);
  const condition = system.knobs.find(({ id }) => id === only?.knob);
  if (condition && bindSetting(run, condition).value !== only?.is) return null;
  const common = { label, hint: help };
  if (kind === 'switch') return <Switch {...common} checked={value === true} onChange={commit} />;
  if (Array.isArray(kind))
    return <Select {...common} value={String(value)} options={kind} onChange={commit} />;
  const { unit, ...range } = kind;
  return (
    <Slider
      {...common}
      {...range}
      {...(unit !== '' && { unit })}
      value={Number(value)}
      defaultValue={Number(knob.default)}
      onChange={preview}
      onCommit={commit}
      onCancel={cancel}
    />
  );
}

const KnobFields = ({ knobs, ...props }: SettingsProps & { knobs: readonly Knob[] }) => (
  <div className={styles.fields}>
    {knobs.map((knob) => (
      <KnobField key={knob.id} {...props} knob={knob} />
    ))}
  </div>
);

/** Shows one direction at a time, because a cluster has dozens. */
function LinkFields(props: SettingsProps) {
  const { scenario, extraKnobs } = props.system;
  const getName = ({ bind }: Knob) =>
    ('links' in bind ? bind.links : [])
      .map(({ from, to }) => `${formatNode(scenario, from)} to ${formatNode(scenario, to)}`)
      .join();
  const directions = groups(extraKnobs, getName).filter(([name]) => name !== '');
  const [index, setIndex] = useState('0');
  return (
    <div className={styles.fields}>
      <Select
        label="Link"
        value={index}
        options={directions.map(([label], i) => ({ value: String(i), label }))}
        onChange={setIndex}
      />
      <KnobFields {...props} knobs={directions[Number(index)]?.[1] ?? []} />
    </div>
  );
}

/** The first knob, which sets how bad the scenario's failure is. It stands with the fault tools, as in a puzzle. */
export function FailureSlider({ run, system }: SettingsProps) {
  const [knob] = system.knobs;
  if (!knob || typeof knob.kind !== 'object' || !('step' in knob.kind)) return null;
  const { unit, ...range } = knob.kind;
  const { value, preview, commit, cancel } = bindSetting(run, knob);
  return (
    <div>
      <CompactSlider
        {...range}
        label={knob.label}
        value={Number(value)}
        defaultValue={Number(knob.default)}
        format={(shown) => formatWithUnit(shown, unit)}
        onDrag={preview}
        onRelease={commit}
        onCancel={cancel}
      />
      <RestartHint />
    </div>
  );
}

export function Settings(props: SettingsProps) {
  const { scenario, variant, knobs } = props.system;
  const seed = bindSetting(props.run, { id: SEED_SETTING, default: variant?.seed ?? scenario.seed });
  return (
    <>
      <RestartHint />
      <KnobFields {...props} knobs={knobs} />
      <NumberField
        label="Random seed"
        value={Number(seed.value)}
        min={0}
        max={MAX_SEED}
        onCommit={(value) => seed.commit(Math.round(value))}
      />
      <div>
        <Disclosure summary="Single links">
          <LinkFields {...props} />
        </Disclosure>
      </div>
    </>
  );
}
