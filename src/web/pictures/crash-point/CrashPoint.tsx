/** Code with a draggable fault, the outcome at every gap, and what the nodes hold afterwards. */

import { Fragment, type ReactNode, useRef } from 'react';
import type { PictureCard } from '#/course/pictures/cards';
import type { CrashPointPicture } from '#/course/pictures/crash-point';
import { PictureFrame } from '../PictureFrame';
import { Card } from '../primitives/Card';
import { Reserve } from '../primitives/Reserve';
import { StatusMark } from '../primitives/StatusMark';
import { findNearest, useHandleProps } from '../primitives/use-handle-props';
import { usePicture } from '../use-picture';
import styles from './CrashPoint.module.css';

export function CrashPoint({ picture }: { readonly picture: CrashPointPicture }) {
  const state = usePicture(picture);
  const { code, cards } = state.frame.drawing;
  const control = state.getControl('gap');
  const program = useRef<HTMLDivElement>(null);
  const findGap = ({ clientY }: { clientY: number }) => {
    const boxes = [...(program.current?.querySelectorAll('[data-gap]') ?? [])].map((gap) =>
      gap.getBoundingClientRect(),
    );
    return findNearest(
      boxes.map(({ top, height }) => top + height / 2),
      clientY,
    );
  };
  const drawings = picture.frames.map(({ drawing }) => drawing);
  const tallest = drawings
    .map((drawing) => drawing.cards)
    .reduce((a, b) => (measure(b) > measure(a) ? b : a));
  const getStatements = (i: number) => [...new Set(drawings.map((drawing) => drawing.code[i]))];
  const handleProps = useHandleProps(control, findGap, 'vertical');
  return (
    <PictureFrame state={state}>
      <div className={styles.layout}>
        {/* biome-ignore lint/a11y: a click is a shortcut for the handle, which takes the keys. */}
        <div ref={program} className={styles.program} onClick={(event) => control.select(findGap(event))}>
          {control.options.map((label, gap) => (
            <Fragment key={label}>
              <div className={styles.gap} data-gap={gap === control.index ? 'current' : ''}>
                <StatusMark status={state.peek({ gap }).verdict.status} />
              </div>
              {gap < code.length && (
                <Reserve
                  className={styles.statement}
                  alternatives={getStatements(gap).length > 1 ? getStatements(gap) : []}
                >
                  <code translate="no" data-skipped={gap >= control.index && !picture.shared.resumes}>
                    {highlight(code[gap] ?? '')}
                  </code>
                </Reserve>
              )}
            </Fragment>
          ))}
          <div {...handleProps} className={styles.handle}>
            <span>
              <svg width="16" height="16" viewBox="0 0 24 24" aria-hidden="true">
                <path d="M8 9l4-4 4 4M8 15l4 4 4-4" />
              </svg>
              {control.label}
            </span>
          </div>
        </div>
        <div>
          <p className={styles.after}>{picture.shared.after}</p>
          <Reserve alternatives={[<Cards key="tallest" cards={tallest} />]}>
            <Cards cards={cards} />
          </Reserve>
        </div>
      </div>
    </PictureFrame>
  );
}

function Cards({ cards }: { readonly cards: readonly PictureCard[] }) {
  return (
    <div className={styles.cards}>
      {cards.map((card) => (
        <Card key={card.title} {...card} />
      ))}
    </div>
  );
}

/** Returns the number of rows in the tallest card. */
const measure = (cards: readonly PictureCard[]): number =>
  Math.max(...cards.map(({ lists }) => lists.reduce((sum, { tokens }) => sum + 1 + tokens.length, 0)));

/** A comment, a string, or a keyword of JavaScript or SQL. */
const TOKEN = /(\/\/.*|-- .*|'[^']*'|\b(?:await|const|let|for|of|if|else|return|while|[A-Z]{2,})\b)/;

function getSyntaxClass(part: string) {
  if (/^\w/.test(part)) return styles.keyword;
  if (part.startsWith("'")) return styles.string;
  return styles.comment;
}

const highlight = (statement: string): ReactNode =>
  statement.split(TOKEN).map((part, i) => {
    if (i % 2 === 0) return part;
    const className = getSyntaxClass(part);
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered.
      <span key={i} className={className}>
        {part}
      </span>
    );
  });
