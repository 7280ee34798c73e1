/** The layout of every puzzle and question. It is as high as the viewport, less the CSS variable `--panel-offset`. */

import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { CheckIcon, CloseIcon, cx } from '#/web/ui';
import styles from './Panel.module.css';
import { Stamp, type StampProps } from './Stamp';

/** How the learner has done, whatever became of the system. */
type PanelTone = 'success' | 'failure';

export interface PanelProps {
  title: string;
  /** Wraps the title in a heading. Defaults to an `h3`. */
  renderTitle?: ((title: string) => ReactNode) | undefined;
  /** A quiet button beside the title, where a row of `tools` would take too much room. */
  titleTool?: ReactNode;
  rules?: ReactNode;
  /** Gets all the room that is left. */
  stage: ReactNode;
  /** The result, above the stage. The feedback then waits for up to two seconds, or for a tap. */
  stamp?: StampProps | undefined;
  /** Set if the stage is text, which keeps its own height instead of being scaled. */
  isExhibit?: boolean | undefined;
  /** Announced when it changes. Three lines are reserved for it, unless it is null. */
  feedback: ReactNode;
  tone?: PanelTone | undefined;
  /** The main buttons. */
  controls: ReactNode;
  /** A row of quiet buttons. */
  tools?: ReactNode;
}

/** If the focused button goes away, as a delivered message does, focuses its part of the panel instead of the page. */
function useKeptFocus(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const panel = ref.current as HTMLElement;
    let focused: { readonly element: Element; readonly part: HTMLElement | null } | null = null;
    const onFocus = ({ target }: FocusEvent) => {
      const element = target as Element;
      focused = { element, part: element.closest('[data-keeps-focus]') };
    };
    const observer = new MutationObserver(() => {
      if (focused && !focused.element.isConnected && document.activeElement === document.body)
        focused.part?.focus({ preventScroll: true });
    });
    panel.addEventListener('focusin', onFocus);
    observer.observe(panel, { childList: true, subtree: true });
    return () => {
      panel.removeEventListener('focusin', onFocus);
      observer.disconnect();
    };
  }, [ref]);
}

export function Panel(props: PanelProps) {
  const { title, renderTitle, titleTool, rules, stage, stamp, isExhibit, feedback, tone, controls, tools } =
    props;
  const ref = useRef<HTMLDivElement>(null);
  useKeptFocus(ref);
  const [isSkipped, setIsSkipped] = useState(false);
  if (isSkipped && !stamp) setIsSkipped(false);
  const skip = () => setIsSkipped(stamp !== undefined);
  return (
    <div
      ref={ref}
      className={cx(styles.container, stamp && styles.withStamp, isSkipped && styles.skipped)}
      data-part="panel"
      data-tone={tone}
      onClickCapture={skip}
      onKeyDownCapture={skip}
    >
      <div className={cx(styles.panel, isExhibit && styles.withExhibit)}>
        <div className={styles.intro}>
          {renderTitle ? renderTitle(title) : <h3>{title}</h3>}
          {titleTool && <div className={styles.titleTool}>{titleTool}</div>}
          {rules && <div className={styles.rules}>{rules}</div>}
        </div>
        <div className={isExhibit ? styles.exhibit : styles.stage} tabIndex={-1} data-keeps-focus>
          <div className={styles.band} aria-live="polite">
            {stamp && <Stamp {...stamp} />}
          </div>
          {isExhibit ? stage : <div className={styles.drawing}>{stage}</div>}
        </div>
        <div className={styles.response} tabIndex={-1} data-keeps-focus>
          <div
            className={cx(styles.feedback, feedback !== null && styles.reserved)}
            role="status"
            data-part="feedback"
          >
            {feedback}
          </div>
          <div className={styles.controls}>{controls}</div>
          {tools && <div className={styles.tools}>{tools}</div>}
        </div>
      </div>
    </div>
  );
}

/** The first words of feedback, which say how the learner has done. */
export function Verdict({ tone, children }: { tone: PanelTone; children: ReactNode }) {
  return (
    <strong className={cx(styles.verdict, styles[tone])}>
      {tone === 'success' ? <CheckIcon /> : <CloseIcon />}
      {children}
    </strong>
  );
}
