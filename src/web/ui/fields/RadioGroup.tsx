/** A group of native radio buttons: a `list` for answers, or `segmented` for short settings. */
import { type ReactNode, useId } from 'react';
import { cx } from '../cx';
import styles from './RadioGroup.module.css';
import toggleStyles from './Toggle.module.css';

export interface RadioOption<V extends string = string> {
  value: V;
  label: ReactNode;
  hint?: ReactNode;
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
  variant?: 'list' | 'segmented' | undefined;
  disabled?: boolean;
  className?: string | undefined;
}

export function RadioGroup<V extends string>({
  legend,
  legendHidden = false,
  value,
  options,
  onChange,
  variant = 'list',
  disabled = false,
  className,
}: RadioGroupProps<V>) {
  const name = useId();
  const isSegmented = variant === 'segmented';
  return (
    <fieldset className={cx(styles.group, className)}>
      <legend className={cx(legendHidden ? 'visually-hidden' : styles.legend)}>{legend}</legend>
      <div className={isSegmented ? styles.segments : styles.list}>
        {options.map((option) => (
          <label key={option.value} className={isSegmented ? styles.segment : styles.option}>
            <input
              type="radio"
              name={name}
              value={option.value}
              className={isSegmented ? 'visually-hidden' : toggleStyles.radio}
              checked={value === option.value}
              disabled={disabled || option.disabled}
              onChange={() => onChange(option.value)}
            />
            <span className={styles.label}>
              {option.label}
              {option.hint && <span className={styles.hint}>{option.hint}</span>}
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
