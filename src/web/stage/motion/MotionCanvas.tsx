import type { Point } from '#/engine/contracts';
import type { Micros } from '#/engine/sim';
import type { Shape } from '#/web/drawing/shapes';
import styles from '../Stage.module.css';
import { usePainter } from './use-painter';
import { useShapeCanvas } from './use-shape-canvas';

interface MotionCanvasProps {
  draw: (now: Micros) => readonly Shape[];
  /** In the units of the shapes. */
  size: Point;
  /** CSS pixels per unit. */
  scale: number;
  /** Paints every frame although the cursor stands still. */
  isAnimating?: boolean;
}

/**
 * Paints what moves on every frame of playback. Any change to the DOM, even of a transform, would cost more than the
 * drawing, because the browser then walks the whole page.
 */
export function MotionCanvas({ draw, size, scale, isAnimating = false }: MotionCanvasProps) {
  const { props, paint } = useShapeCanvas(size, scale);
  usePainter((at) => paint(draw(at)), { isAnimating, waitsForFrame: true });
  return <canvas {...props} className={styles.canvas} />;
}
