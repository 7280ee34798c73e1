/** Opens the legend in a popover that doesn't cover the timeline. The legend's code loads on first use. */

import { Popover } from '#/ui';
import { clientLazy } from '../client-lazy';
import styles from './LegendButton.module.css';

const lazyLegend = clientLazy<object>(() => import('./Legend').then((m) => m.Legend));

export const preloadLegend = lazyLegend.preload;

function LazyLegend() {
  const Legend = lazyLegend.useComponent();
  return Legend && <Legend />;
}

export function LegendButton() {
  return (
    <Popover
      label="?"
      variant="quiet"
      avoidParent
      className={styles.button}
      aria-label="What the lines mean"
      title="What the lines mean"
    >
      {(_, isOpen) => isOpen && <LazyLegend />}
    </Popover>
  );
}
