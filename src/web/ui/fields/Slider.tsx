/**
 * A slider with step buttons, a number input and a reset button. `onChange` fires while dragging, and
 * `onCommit` once on release. The step buttons are not tab stops, because the arrow keys do the same.
 */
import { type ReactNode, useId } from 'react';
import { IconButton } from '../buttons/Button';
import { MinusIcon, PlusIcon, ResetIcon } from '../icons';
import { NumberInput } from './NumberField';
import { type NumberRange, snap, toPercent } from './number-range';
import { Range } from './Range';
import styles from './Slider.module.css';
import { useRangeDrag } from './use-range-drag';

export interface SliderProps {
  label: string;
  value: number;
  min: number;
  max: number;
  /** Defaults to 1. */
  step?: number | undefined;
  /** Marked on the track, and restored by the reset button. */
  defaultValue?: number | undefined;
  /** Shown after the number, such as "ms". */
  unit?: string | undefined;
  hint?: ReactNode;
  disabled?: boolean | undefined;
  onChange?: ((value: number) => void) | undefined;
  onCommit?: ((value: number) => void) | undefined;
  /** Called if Escape ends a drag. */
  onCancel?: (() => void) | undefined;
}

export function Slider({
  label,
  value,
  min,
  max,
  step = 1,
  defaultValue,
  unit,
  hint,
  disabled = false,
  onChange,
  onCommit,
  onCancel,
}: SliderProps) {
  const id = useId();
  const bounds: NumberRange = { min, max, step };
  const { dragValue, inputProps } = useRangeDrag({
    toValue: (position) => snap(position, bounds),
    onMove: (next) => onChange?.(next),
    onRelease: (next) => onCommit?.(next),
    onCancel: () => onCancel?.(),
  });
  const displayValue = dragValue ?? value;
  const formatValueText = (number: number) => (unit ? `${number} ${unit}` : String(number));

  function commit(next: number): void {
    if (next !== displayValue) onChange?.(next);
    if (next !== value || next !== displayValue) onCommit?.(next);
  }

  const stepBy = (delta: number) => commit(snap(displayValue + delta, bounds));

  return (
    <div className={styles.slider}>
      <label className={styles.label} htmlFor={id}>
        {label}
      </label>
      <span className={styles.valueRow}>
        <NumberInput
          {...bounds}
          value={displayValue}
          disabled={disabled}
          aria-label={unit ? `${label}, in ${unit}` : `${label}, as a number`}
          onCommit={commit}
        />
        {unit && <span className={styles.unit}>{unit}</span>}
        {defaultValue !== undefined && (
          <IconButton
            label={`Reset ${label} to ${formatValueText(defaultValue)}`}
            icon={<ResetIcon size={18} />}
            unavailable={disabled || displayValue === defaultValue}
            onClick={() => commit(defaultValue)}
          />
        )}
      </span>
      <span className={styles.trackRow}>
        <IconButton
          label={`Less: ${label}`}
          icon={<MinusIcon size={18} />}
          tabIndex={-1}
          unavailable={disabled || displayValue <= min}
          onClick={() => stepBy(-step)}
        />
        <span className={styles.rail}>
          <svg className={styles.track} aria-hidden="true" focusable="false">
            <line className={styles.unfilled} x1="0" x2="100%" y1="50%" y2="50%" />
            <line
              className={styles.filled}
              x1="0"
              x2={`${toPercent(displayValue, bounds)}%`}
              y1="50%"
              y2="50%"
            />
            {defaultValue !== undefined && <DefaultTick percent={toPercent(defaultValue, bounds)} />}
          </svg>
          <Range
            {...inputProps}
            id={id}
            min={min}
            max={max}
            step={step}
            value={displayValue}
            disabled={disabled}
            aria-valuetext={formatValueText(displayValue)}
            aria-describedby={hint ? `${id}-hint` : undefined}
          />
        </span>
        <IconButton
          label={`More: ${label}`}
          icon={<PlusIcon size={18} />}
          tabIndex={-1}
          unavailable={disabled || displayValue >= max}
          onClick={() => stepBy(step)}
        />
      </span>
      {hint && (
        <p className={styles.hint} id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}

/** Marks the default value on the track. Uses percentage attributes, since the CSP forbids inline styles. */
function DefaultTick({ percent }: { percent: number }) {
  const x = `${percent}%`;
  return (
    <>
      <line className={styles.tick} x1={x} x2={x} y1="12%" y2="32%" />
      <line className={styles.tick} x1={x} x2={x} y1="68%" y2="88%" />
    </>
  );
}
