/** A labelled native select, for options that are too many or too long for radio buttons. */
import { ChevronDownIcon } from '../icons';
import { Field, type FieldProps } from './Field';
import fieldStyles from './Field.module.css';
import styles from './Select.module.css';

interface SelectOption<V extends string = string> {
  value: V;
  label: string;
  disabled?: boolean | undefined;
}

export interface SelectProps<V extends string> extends FieldProps {
  value: V;
  options: readonly SelectOption<V>[];
  disabled?: boolean;
  onChange: (value: V) => void;
}

export function Select<V extends string>({
  label,
  hint,
  error,
  value,
  options,
  disabled,
  onChange,
}: SelectProps<V>) {
  return (
    <Field label={label} hint={hint} error={error}>
      {(controlProps) => (
        <span className={styles.wrapper}>
          <select
            {...controlProps}
            className={`${fieldStyles.control} ${styles.select}`}
            value={value}
            disabled={disabled}
            onChange={(event) => onChange(event.target.value as V)}
          >
            {options.map((option) => (
              <option key={option.value} value={option.value} disabled={option.disabled}>
                {option.label}
              </option>
            ))}
          </select>
          <ChevronDownIcon size={16} className={styles.arrow} />
        </span>
      )}
    </Field>
  );
}
