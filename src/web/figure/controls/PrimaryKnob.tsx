/** A compact control for one primary knob: a slider, a switch, a radio group or a select. */

import { useId, useRef, useState } from 'react';
import type { Knob } from '#/engine/scenario/schema/scenario';
import { cx, RadioGroup, Range, Select, Switch, useNativeChange } from '#/web/ui';
import { useRun, useRunState } from '../run';
import { applyKnob } from './apply-knob';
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
  return <KnobSlider knob={knob} {...kind} value={Number(value)} isDisabled={isDisabled} />;
}

interface KnobSliderProps {
  readonly knob: Knob;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly value: number;
  readonly isDisabled: boolean;
}

function KnobSlider({ knob, unit, min, max, step, value: committedValue, isDisabled }: KnobSliderProps) {
  const run = useRun();
  const inputId = useId();
  const inputRef = useRef<HTMLInputElement>(null);
  // The result follows the thumb, and the try plays on release.
  const [dragValue, setDragValue] = useState<number | null>(null);
  const value = dragValue ?? committedValue;
  useNativeChange(inputRef, (text) => {
    setDragValue(null);
    applyKnob(run, knob.id, Number(text));
  });
  const toPercent = (sliderValue: number) => `${(((sliderValue - min) / (max - min)) * 100).toFixed(1)}%`;
  const spokenValue = unit === '' ? String(value) : `${value} ${SPOKEN_UNITS[unit] ?? unit}`;
  const defaultValue = typeof knob.default === 'number' ? knob.default : null;
  return (
    <div className={cx(styles.knob, isDisabled && styles.disabled)}>
      <span className={styles.name}>
        <label htmlFor={inputId}>{knob.label}</label>
        <output htmlFor={inputId} data-widest={formatWithUnit(max, unit)}>
          {formatWithUnit(value, unit)}
        </output>
      </span>
      <span className={styles.slider}>
        <svg className={styles.track} aria-hidden="true" focusable="false">
          <line className={styles.rail} x1="0" x2="100%" y1="16" y2="16" />
          <line className={styles.filled} x1="0" x2={toPercent(value)} y1="16" y2="16" />
          {defaultValue !== null && (
            <line
              className={styles.defaultTick}
              x1={toPercent(defaultValue)}
              x2={toPercent(defaultValue)}
              y1="25"
              y2="31"
            />
          )}
        </svg>
        <Range
          ref={inputRef}
          id={inputId}
          className={styles.range}
          min={min}
          max={max}
          step={step}
          value={value}
          disabled={isDisabled}
          aria-valuetext={spokenValue}
          onChange={(event) => {
            const next = Number(event.target.value);
            setDragValue(next);
            run.previewKnobs({ [knob.id]: next });
          }}
        />
      </span>
    </div>
  );
}
