/** One knob in front of a figure: its name, where it stands, and a line to drag it along; or a few words to choose from. */

import { useId, useRef, useState } from 'react';
import type { Knob } from '#/scenario/schema/scenario';
import { cx, RadioGroup, Range, Select, Switch, useNativeChange } from '#/ui';
import { grouped } from '../format/grouped';
import { useRun, useRunState } from '../run';
import styles from './Front.module.css';

const SPOKEN: Readonly<Record<string, string>> = {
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

/** More letters than this in all, and the words stand in a list that opens. */
const IN_A_ROW = 30;

/** "17,000 km", "$1,200", "3×". */
export function withUnit(value: number, unit: string): string {
  const number = grouped(String(value));
  if (unit === '$') return `$${number}`;
  if (unit === '×') return `${number}×`;
  return `${number} ${value === 1 && unit === 'tries' ? 'try' : unit}`.trimEnd();
}

export function FrontKnob({ knob }: { knob: Knob }) {
  const run = useRun();
  useRunState((s) => s.run);
  const { id, kind, label } = knob;
  const value = run.knob(id);
  if (kind === 'switch') {
    return (
      <Switch
        className={styles.switch}
        label={label}
        checked={value === true}
        onChange={(on) => void run.set({ [id]: on })}
      />
    );
  }
  if (Array.isArray(kind)) {
    const choose = (chosen: string) => void run.set({ [id]: chosen });
    const inRow = kind.reduce((letters, option) => letters + option.label.length, 0) <= IN_A_ROW;
    return inRow ? (
      <RadioGroup
        className={styles.choice}
        variant="segmented"
        legend={label}
        value={String(value)}
        options={kind}
        onChange={choose}
      />
    ) : (
      <div className={styles.list}>
        <Select label={label} value={String(value)} options={kind} onChange={choose} />
      </div>
    );
  }
  return <Line knob={knob} {...kind} value={Number(value)} />;
}

interface LineProps {
  readonly knob: Knob;
  readonly unit: string;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly value: number;
}

/** What a fault does is drawn in its colour, once there is some of it. */
const hueOf = ({ bind, default: usual }: Knob, value: number): string | undefined => {
  if (value === usual) return undefined;
  if ('scripted' in bind && bind.moves === 'length') return styles.cut;
  return 'rule' in bind ? styles.hot : undefined;
};

function Line({ knob, unit, min, max, step, value: stands }: LineProps) {
  const run = useRun();
  const name = useId();
  const range = useRef<HTMLInputElement>(null);
  // Where a run takes long, the thumb moves by itself, and the run follows when it is let go.
  const [moving, setMoving] = useState<number | null>(null);
  const value = moving ?? stands;
  useNativeChange(range, (text) => {
    setMoving(null);
    run.set({ [knob.id]: Number(text) });
  });
  const along = (at: number) => `${(((at - min) / (max - min)) * 100).toFixed(1)}%`;
  const usual = typeof knob.default === 'number' ? knob.default : null;
  return (
    <div className={styles.knob}>
      <span className={styles.name}>
        <label htmlFor={name}>{knob.label}</label>
        <output htmlFor={name}>{withUnit(value, unit)}</output>
      </span>
      <span className={styles.line}>
        <svg className={styles.track} aria-hidden="true" focusable="false">
          <line className={styles.whole} x1="0" x2="100%" y1="16" y2="16" />
          <line className={cx(styles.filled, hueOf(knob, value))} x1="0" x2={along(value)} y1="16" y2="16" />
          {usual !== null && (
            <line className={styles.usual} x1={along(usual)} x2={along(usual)} y1="25" y2="31" />
          )}
        </svg>
        <Range
          ref={range}
          id={name}
          className={styles.range}
          {...{ min, max, step, value }}
          aria-valuetext={unit === '' ? String(value) : `${value} ${SPOKEN[unit] ?? unit}`}
          onChange={(event) => {
            const to = Number(event.target.value);
            setMoving(to);
            if (run.isQuick()) run.set({ [knob.id]: to }, true);
          }}
        />
      </span>
    </div>
  );
}
