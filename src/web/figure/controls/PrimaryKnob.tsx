/** A compact control for one primary knob: a slider, a switch, a radio group or a select. */

import type { Knob } from '#/engine/scenario/schema/scenario';
import { RadioGroup, Select, Switch } from '#/web/ui';
import { useRun, useRunState } from '../run';
import { applyKnob } from './apply-knob';
import { CompactSlider } from './CompactSlider';
import styles from './PrimaryControls.module.css';
import { formatWithUnit } from './settings-layout';

const SPOKEN_UNITS: Readonly<Record<string, string>> = {
  ms: 'milliseconds',
  '%': 'per cent',
  '×': 'times',
  s: 'seconds',
  min: 'minutes',
  km: 'kilometres',
  kB: 'kilobytes',
  $: 'dollars',
  ppm: 'parts per million',
};

export function PrimaryKnob({ knob, isSelect }: { knob: Knob; isSelect: boolean }) {
  const run = useRun();
  const { id, kind, label, only } = knob;
  const value = useRunState(() => run.getKnob(id));
  const isDisabled = useRunState(() => only !== undefined && run.getKnob(only.knob) !== only.is);
  if (kind === 'switch') {
    return (
      <Switch
        className={styles.switch}
        label={label}
        checked={value === true}
        disabled={isDisabled}
        onChange={(isOn) => applyKnob(run, id, isOn)}
      />
    );
  }
  if (Array.isArray(kind)) {
    const choose = (option: string) => applyKnob(run, id, option);
    return !isSelect ? (
      <RadioGroup
        className={styles.radioGroup}
        variant="segmented"
        legend={label}
        disabled={isDisabled}
        value={String(value)}
        options={kind}
        onChange={choose}
      />
    ) : (
      <div className={styles.select}>
        <Select label={label} disabled={isDisabled} value={String(value)} options={kind} onChange={choose} />
      </div>
    );
  }
  const { unit, ...range } = kind;
  // The result follows the thumb, and the try plays on release.
  return (
    <CompactSlider
      {...range}
      label={label}
      value={Number(value)}
      defaultValue={typeof knob.default === 'number' ? knob.default : undefined}
      isDisabled={isDisabled}
      format={(shown) => formatWithUnit(shown, unit)}
      formatSpoken={(shown) => `${shown} ${SPOKEN_UNITS[unit] ?? unit}`.trimEnd()}
      onDrag={(next) => run.previewKnobs({ [id]: next })}
      onRelease={(next) => applyKnob(run, id, next)}
    />
  );
}
