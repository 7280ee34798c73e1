/** The top of the Lab: the verdict, the scenario's description and the first promises. The rest opens over the stage. */

import { formatCount } from '#/engine/text';
import type { VerdictTone } from '#/web/puzzle/frame/Headline';
import { PromiseBand } from '#/web/puzzle/frame/PromiseBand';
import { type PromiseItem, PromiseList } from '#/web/puzzle/frame/PromiseList';
import { Popover } from '#/web/ui';
import { InlineCode } from '#/web/ui/InlineCode';
import styles from './LabBand.module.css';

const MAX_SHOWN_PROMISES = 2;

interface LabBandProps {
  badge: string;
  tone: VerdictTone | undefined;
  description: string;
  promises: readonly PromiseItem[];
}

export function LabBand({ badge, tone, description, promises }: LabBandProps) {
  const hiddenCount = promises.length - MAX_SHOWN_PROMISES;
  const caption = (
    <>
      <p className={styles.description} data-part="rules">
        <InlineCode text={description} />
      </p>
      <Popover label="About" aria-label="About this system" variant="quiet" className={styles.about}>
        {(_, isOpen) => isOpen && <InlineCode text={description} />}
      </Popover>
    </>
  );
  return (
    <PromiseBand badge={badge} tone={tone} caption={caption} className={styles.band}>
      <div className={styles.promises}>
        <PromiseList items={promises.slice(0, MAX_SHOWN_PROMISES)} />
        {hiddenCount > 0 && (
          <Popover
            label={formatCount(hiddenCount, 'more promise')}
            variant="quiet"
            align="end"
            className={styles.more}
          >
            {(_, isOpen) => isOpen && <PromiseList items={promises} />}
          </Popover>
        )}
      </div>
    </PromiseBand>
  );
}
