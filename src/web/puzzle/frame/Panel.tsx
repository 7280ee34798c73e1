/** The layout of a question, and of the game's other pages. It is as high as the viewport, less the CSS variable `--panel-offset`. */

import { type ReactNode, useRef, useState } from 'react';
import { Button, cx } from '#/web/ui';
import type { HistorySource } from '../history/HistoryView';
import { LazyHistory } from '../history/LazyHistory';
import { Headline, type HeadlineProps, type VerdictTone } from './Headline';
import styles from './Panel.module.css';
import { useVerdictInSight } from './use-verdict-in-sight';

export interface PanelProps {
  title: string;
  /** Wraps the title in a heading. Defaults to an `h3`. */
  renderTitle?: ((title: string) => ReactNode) | undefined;
  /** A quiet button beside the title, where a row of `tools` would take too much room. */
  titleTool?: ReactNode;
  rules?: ReactNode;
  /** Gets all the room that is left. */
  stage: ReactNode;
  /** The result, above the stage, or below an exhibit. */
  headline?: Omit<HeadlineProps, 'tone'> | undefined;
  /** How the result came about: beside a wide stage, and in turn with a narrow one, where a chart comes first. */
  history?: HistorySource | undefined;
  /** Set if the stage is text, which keeps its own height instead of being scaled. */
  isExhibit?: boolean | undefined;
  /** Announced when it changes. Three lines are reserved for it, unless it is null or the panel takes a `remark`. */
  feedback: ReactNode;
  /** A reply to an answer, or a hint. It is announced too, and never moves the controls. Null while there is none. */
  remark?: ReactNode;
  tone?: VerdictTone | undefined;
  /** The main buttons. */
  controls: ReactNode;
  /** A row of quiet buttons. */
  tools?: ReactNode;
}

export function Panel(props: PanelProps) {
  const {
    title,
    renderTitle,
    titleTool,
    rules,
    stage,
    headline,
    history,
    isExhibit,
    feedback,
    remark,
    tone,
    controls,
    tools,
  } = props;
  const ref = useRef<HTMLDivElement>(null);
  useVerdictInSight(ref, headline && `${headline.verdict} ${headline.text}`);
  const [isSwitched, setIsSwitched] = useState(false);
  if (isSwitched && !history) setIsSwitched(false);
  const showsHistory = isSwitched !== (history?.kind === 'chart');
  const hasRemark = remark !== undefined;
  const result = headline && <Headline {...headline} tone={tone} />;
  return (
    <div
      ref={ref}
      className={cx(styles.container, headline && styles.withHeadline)}
      data-part="panel"
      data-tone={tone}
    >
      <div className={cx(styles.panel, isExhibit && styles.withExhibit)}>
        <div className={styles.intro}>
          {renderTitle ? renderTitle(title) : <h3>{title}</h3>}
          {titleTool && <div className={styles.titleTool}>{titleTool}</div>}
          {rules && <div className={styles.rules}>{rules}</div>}
        </div>
        <div className={isExhibit ? styles.exhibit : styles.stage} tabIndex={-1}>
          {isExhibit ? (
            stage
          ) : (
            <>
              <div className={styles.band} aria-live="polite">
                {result}
              </div>
              {history && (
                <Button variant="quiet" className={styles.switch} onClick={() => setIsSwitched(!isSwitched)}>
                  {showsHistory ? 'Show system' : `Show ${history.kind}`}
                </Button>
              )}
              <div className={cx(styles.views, showsHistory && styles.showsHistory)}>
                <div className={styles.drawing}>{stage}</div>
                {history && <LazyHistory source={history} className={styles.history} />}
              </div>
            </>
          )}
        </div>
        <div className={cx(styles.response, hasRemark && styles.withRemark)} tabIndex={-1}>
          <div
            className={cx(styles.feedback, feedback !== null && !hasRemark && styles.reserved)}
            role="status"
            data-part="feedback"
          >
            {isExhibit && result}
            {feedback}
            {remark && <div className={styles.remark}>{remark}</div>}
          </div>
          <div className={styles.controls}>{controls}</div>
          {tools && <div className={styles.tools}>{tools}</div>}
        </div>
      </div>
    </div>
  );
}
