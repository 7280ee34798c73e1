/** The figures in a lesson's article. Each has its own run, and scrolls with the text. */

import { prefersReducedMotion } from '../players/use-player';
import styles from './InlineFigure.module.css';
import { RunFigure, type RunFigureProps } from './RunFigure';
import { WhenNear } from './WhenNear';

/** A figure that fills its parent's width, and mounts when it comes near the window. */
export function InlineFigure(props: RunFigureProps) {
  return (
    <WhenNear className={styles.figure}>
      <RunFigure {...props} />
    </WhenNear>
  );
}

/** Scrolls as little as needed to show the first figure inside `container`. */
export function revealFigure(container: Element | null): void {
  container
    ?.querySelector('[data-part=figure]')
    ?.scrollIntoView({ block: 'nearest', behavior: prefersReducedMotion() ? 'instant' : 'smooth' });
}
