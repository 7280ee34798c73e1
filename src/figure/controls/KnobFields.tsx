/** Knobs as fields, of which somebody else keeps where they stand. */

import type { Scalar } from '#/scenario/knobs';
import type { Knob } from '#/scenario/schema/scenario';
import { Select, Slider, Switch } from '#/ui';
import css from './Knobs.module.css';

interface OneProps {
  readonly knob: Knob;
  readonly value: Scalar;
  readonly set: (value: Scalar) => void;
  readonly hint: string | undefined;
  readonly disabled: boolean;
}

function One({ knob, value, set, hint, disabled }: OneProps) {
  const { kind, label } = knob;
  if (kind === 'switch') {
    return <Switch label={label} checked={value === true} onChange={set} {...{ hint, disabled }} />;
  }
  if (Array.isArray(kind)) {
    return (
      <Select label={label} value={String(value)} options={kind} onChange={set} {...{ hint, disabled }} />
    );
  }
  const { unit, min, max, step } = kind;
  return (
    <Slider
      label={label}
      value={Number(value)}
      {...{ min, max, step, hint, disabled }}
      {...(typeof knob.default === 'number' ? { defaultValue: knob.default } : {})}
      {...(unit === '' ? {} : { unit })}
      onCommit={set}
    />
  );
}

export interface KnobFieldsProps {
  knobs: readonly Knob[];
  standing: (knob: Knob) => Scalar;
  onSet: (id: string, value: Scalar) => void;
  /** What is to be said of a knob besides its own help. */
  hint?: (knob: Knob) => string | null;
  disabled?: boolean;
}

export function KnobFields({ knobs, standing, onSet, hint = () => null, disabled = false }: KnobFieldsProps) {
  return (
    <div className={css.column}>
      {knobs.map((knob) => (
        <One
          key={knob.id}
          knob={knob}
          value={standing(knob)}
          set={(value) => onSet(knob.id, value)}
          hint={[knob.help, hint(knob)].filter(Boolean).join(' ') || undefined}
          disabled={disabled}
        />
      ))}
    </div>
  );
}
