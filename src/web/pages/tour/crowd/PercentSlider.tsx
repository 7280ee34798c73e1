import { cx, Range } from '#/web/ui';
import styles from './CrowdScreen.module.css';

interface Props {
  /** What the share is of: "Messages lost". */
  label: string;
  value: number;
  min: number;
  max: number;
  step: number;
  onChange: (value: number) => void;
}

export function PercentSlider({ label, onChange, ...range }: Props) {
  return (
    <div className={cx(styles.setting, styles.slider)}>
      <span className={styles.label} aria-hidden="true">
        <b>{range.value}&nbsp;%</b> {label}
      </span>
      <Range
        hasNativeLook
        aria-label={label}
        aria-valuetext={`${range.value} %`}
        {...range}
        onChange={({ target }) => onChange(Number(target.value))}
      />
    </div>
  );
}
