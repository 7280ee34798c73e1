/** Controlled form fields for a list of knobs. */

import type { Scalar } from '#/engine/scenario/knobs';
import type { Knob } from '#/engine/scenario/schema/scenario';
import { Select, Slider, Switch } from '#/web/ui';
import styles from './KnobPanel.module.css';

interface KnobFieldProps {
  readonly knob: Knob;
  readonly value: Scalar;
  readonly onChange: (value: Scalar) => void;
  readonly onDrag: (value: Scalar) => void;
  readonly hint: string | undefined;
  readonly disabled: boolean;
}

function KnobField({ knob, value, onChange, onDrag, hint, disabled }: KnobFieldProps) {
  const { kind, label } = knob;
  if (kind === 'switch') {
    return (
      <Switch label={label} checked={value === true} onChange={onChange} hint={hint} disabled={disabled} />
    );
  }
  if (Array.isArray(kind)) {
    return (
      <Select
        label={label}
        value={String(value)}
        options={kind}
        onChange={onChange}
        hint={hint}
        disabled={disabled}
      />
    );
  }
  const { unit, min, max, step } = kind;
  return (
    <Slider
      label={label}
      value={Number(value)}
      min={min}
      max={max}
      step={step}
      hint={hint}
      disabled={disabled}
      {...(typeof knob.default === 'number' ? { defaultValue: knob.default } : {})}
      {...(unit === '' ? {} : { unit })}
      onChange={onDrag}
      onCommit={onChange}
    />
  );
}

export interface KnobFieldsProps {
  knobs: readonly Knob[];
  getValue: (knob: Knob) => Scalar;
  onChange: (id: string, value: Scalar) => void;
  /** Called for each position of a slider, before `onChange`. */
  onDrag?: (id: string, value: Scalar) => void;
  /** Returns text to show after the knob's own help. */
  hint?: (knob: Knob) => string | null;
  disabled?: boolean;
}

export function KnobFields({
  knobs,
  getValue,
  onChange,
  onDrag,
  hint = () => null,
  disabled = false,
}: KnobFieldsProps) {
  return (
    <div className={styles.grid}>
      {knobs.map((knob) => (
        <KnobField
          key={knob.id}
          knob={knob}
          value={getValue(knob)}
          onChange={(value) => onChange(knob.id, value)}
          onDrag={(value) => onDrag?.(knob.id, value)}
          hint={[knob.help, hint(knob)].filter(Boolean).join(' ') || undefined}
          disabled={disabled}
        />
      ))}
    </div>
  );
}
