import { tickStep } from 'd3-array';
import { formatDuration } from '#/engine/text';
import { ms } from '#/engine/units';
import { Range, useRangeDrag } from '#/web/ui';
import styles from './Timeline.module.css';

/** About how many stops the slider has. */
const STOPS = 60;

/** By how much some links or one message are delayed, in whole milliseconds. */
export interface DelayEditor {
  /** Follows a preview. */
  readonly delayUs: number;
  /** 0 removes the delay, so this is higher if it must stay. */
  readonly minUs: number;
  readonly maxUs: number;
  /** Shows what an amount would give. Null ends that. */
  preview(delayUs: number | null): void;
  change(delayUs: number): void;
}

/** A row that sets a delay's amount. It is short and framed, so that it isn't read as a time on the axis. */
export function DelaySlider({ editor, name }: { editor: DelayEditor; name: string }) {
  const { inputProps, dragValue } = useRangeDrag({
    toValue: (delayMs) => delayMs * ms,
    onMove: editor.preview,
    onRelease: editor.change,
    onCancel: () => editor.preview(null),
  });
  const delayUs = dragValue ?? editor.delayUs;
  const stepMs = Math.max(1, tickStep(0, editor.maxUs / ms, STOPS));
  return (
    <div className={styles.amount} data-above-hold="" onPointerDown={(event) => event.stopPropagation()}>
      <span aria-hidden="true">Delay by</span>
      <Range
        {...inputProps}
        hasNativeLook
        aria-label={`Delay by: ${name}`}
        aria-valuetext={formatDuration(delayUs)}
        min={stepMs}
        max={editor.maxUs / ms}
        step={stepMs}
        value={delayUs / ms}
      />
      <span aria-hidden="true">{formatDuration(delayUs)}</span>
    </div>
  );
}
