/** A labelled number input. */

import { type ComponentProps, type KeyboardEvent, useRef, useState } from 'react';
import { cx } from '../cx';
import { Field, type FieldProps } from './Field';
import styles from './NumberField.module.css';
import { type NumberRange, snap } from './number-range';
import { useNativeChange } from './use-native-change';

export interface NumberInputProps
  extends NumberRange,
    Omit<
      ComponentProps<'input'>,
      keyof NumberRange | 'type' | 'value' | 'defaultValue' | 'onChange' | 'ref'
    > {
  value: number;
  onCommit: (value: number) => void;
}

/**
 * An unlabelled number input. Typed text is a draft until Enter, an arrow key or blur commits it, clamped and
 * snapped to the step. Escape or invalid text discards the draft.
 */
export function NumberInput({ value, min, max, step, onCommit, className, ...rest }: NumberInputProps) {
  const [draft, setDraft] = useState<string | null>(null);
  const input = useRef<HTMLInputElement>(null);

  useNativeChange(input, (text) => {
    setDraft(null);
    const parsed = Number.parseFloat(text);
    if (Number.isNaN(parsed)) return;
    const next = snap(parsed, { min, max, step });
    if (next !== value) onCommit(next);
  });

  function handleKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || draft === null) return;
    // Keep an enclosing dialog open.
    event.preventDefault();
    event.stopPropagation();
    setDraft(null);
  }

  return (
    <input
      {...rest}
      ref={input}
      type="number"
      inputMode={Number.isInteger(step) && Number.isInteger(min) ? 'numeric' : 'decimal'}
      className={cx(styles.input, className)}
      min={min}
      max={max}
      step={step}
      value={draft ?? value}
      onChange={(event) => setDraft(event.target.value)}
      onBlur={() => setDraft(null)}
      onKeyDown={handleKeyDown}
    />
  );
}

export interface NumberFieldProps extends FieldProps {
  value: number;
  min: number;
  max: number;
  step?: number | undefined;
  onCommit: (value: number) => void;
}

export function NumberField({ label, hint, error, step = 1, ...input }: NumberFieldProps) {
  return (
    <Field label={label} hint={hint} error={error}>
      {(controlProps) => (
        <span className={styles.inputRow}>
          <NumberInput {...controlProps} {...input} step={step} />
        </span>
      )}
    </Field>
  );
}
