import styles from './primitives.module.css';
import { findNearest, type HandleControl, useHandleProps } from './use-handle-props';

interface Props {
  readonly control: HandleControl;
  /** Where each option is, in percent of the enclosing `<svg>`: of its width, or its height if vertical. */
  readonly stops: readonly number[];
  /** The other coordinate, as an SVG length. */
  readonly across: number | string;
  readonly orientation?: 'horizontal' | 'vertical';
}

/**
 * A round plum handle with a 44 px target, inside an outermost `<svg>` that has no `role="img"`. It is an HTML
 * element, because Safari ignores `touch-action` on SVG shapes.
 */
export function Handle({ control, stops, across, orientation = 'horizontal' }: Props) {
  const isVertical = orientation === 'vertical';
  const along = `${stops[control.index]}%`;
  const props = useHandleProps(
    control,
    ({ currentTarget, clientX, clientY }) => {
      const box = currentTarget.closest('svg')?.getBoundingClientRect();
      if (!box) return control.index;
      const fraction = isVertical ? (clientY - box.top) / box.height : (clientX - box.left) / box.width;
      return findNearest(stops, 100 * fraction);
    },
    orientation,
  );
  return (
    <foreignObject
      x={isVertical ? across : along}
      y={isVertical ? along : across}
      width="44"
      height="44"
      transform="translate(-22 -22)"
    >
      <div {...props} className={styles.handle} />
    </foreignObject>
  );
}
