/**
 * The layout of the tour's screens that tell a story and have no goal. It is as high as the
 * viewport, less the CSS variable `--panel-offset`.
 */

import { type ReactNode, useRef } from 'react';
import { Headline, type HeadlineProps } from '#/web/puzzle/frame/Headline';
import { StageBox } from '#/web/puzzle/frame/PuzzleFrame';
import { useVerdictInSight } from '#/web/puzzle/frame/use-verdict-in-sight';
import { PageTitle } from '#/web/router/PageTitle';
import { cx, useAnnouncement } from '#/web/ui';
import styles from './StoryPanel.module.css';

interface StoryPanelProps {
  title: ReactNode;
  /** Gets all the room that is left. */
  stage: ReactNode;
  /** The outcome, above the stage. */
  headline?: HeadlineProps | undefined;
  /** Announced when it changes. Three lines are reserved for it. */
  feedback: ReactNode;
  /** The main buttons. */
  controls: ReactNode;
  /** Gives the words more of a wide panel. */
  isWordy?: boolean;
}

export function StoryPanel({ title, stage, headline, feedback, controls, isWordy }: StoryPanelProps) {
  const ref = useRef<HTMLDivElement>(null);
  const headlineRef = useAnnouncement<HTMLDivElement>();
  const feedbackRef = useAnnouncement<HTMLDivElement>();
  useVerdictInSight(ref, headline?.text);
  return (
    <div ref={ref} className={styles.container} data-part="panel">
      <div className={cx(styles.panel, isWordy && styles.wordy)}>
        <div className={styles.intro}>
          <PageTitle>{title}</PageTitle>
        </div>
        <div className={styles.stage} tabIndex={-1}>
          <div ref={headlineRef} className={styles.band}>
            {headline && <Headline {...headline} />}
          </div>
          <StageBox>{stage}</StageBox>
        </div>
        <div className={styles.response} tabIndex={-1}>
          <div ref={feedbackRef} className={styles.feedback} data-part="feedback">
            {feedback}
          </div>
          <div className={styles.controls}>{controls}</div>
        </div>
      </div>
    </div>
  );
}
