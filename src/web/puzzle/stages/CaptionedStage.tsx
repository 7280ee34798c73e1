import type { ComponentProps } from 'react';
import { Stage } from '#/web/stage/Stage';
import { attachUnits } from '#/web/ui';
import styles from './PlayStage.module.css';

interface CaptionedStageProps extends Required<Pick<ComponentProps<typeof Stage>, 'children'>> {
  /** Of the deciding event, which the stage marks with the same pin. */
  caption?: string | undefined;
}

export function CaptionedStage({ caption, children }: CaptionedStageProps) {
  return (
    <div className={styles.play}>
      <div className={styles.scene}>
        <Stage>{children}</Stage>
      </div>
      {caption && (
        <div className={styles.caption} data-part="deciding-event">
          <span className={styles.pin} aria-hidden="true">
            !
          </span>
          {attachUnits(caption)}
        </div>
      )}
    </div>
  );
}
