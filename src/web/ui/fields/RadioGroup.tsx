/** A group of native radio buttons, drawn as segments, for short settings. */
import { type ReactNode, useId } from 'react';
import { cx } from '../cx';
import styles from './RadioGroup.module.css';

interface RadioOption<V extends string = string> {
  value: V;
  label: ReactNode;
  disabled?: boolean | undefined;
}

export interface RadioGroupProps<V extends string> {
  legend: ReactNode;
  /** Shows the legend to screen readers only. */
  legendHidden?: boolean | undefined;
  /** Null if nothing is selected. */
  value: V | null;
  options: readonly RadioOption<V>[];
  onChange: (value: V) => void;
  className?: string | undefined;
}

export function RadioGroup<V extends string>({
  legend,
  legendHidden = false,
  value,
  options,
  onChange,
  className,
}: RadioGroupProps<V>) {
  const name = useId();
  return (
    <fieldset className={cx(styles.group, className)}>
      <legend className={cx(legendHidden ? 'visually-hidden' : styles.legend)}>{legend}</legend>
      <div className={styles.segments}>
        {options.map((option) => (
          <label key={option.value} className={styles.segment}>
            <input
              type="radio"
              name={name}
              value={option.value}
              className="visually-hidden"
              checked={value === option.value}
              disabled={option.disabled}
              onChange={() => onChange(option.value)}
            />
            <span className={styles.label}>{option.label}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
