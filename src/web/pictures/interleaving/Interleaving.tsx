/** The steps of two actors as cards that can be reordered, the state after each step, and the outcome of every order. */

import { type ComponentProps, useRef } from 'react';
import type { InterleavingPicture } from '#/course/pictures/interleaving';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { PictureFrame } from '../PictureFrame';
import { Icon, Token } from '../primitives/Card';
import { StatusMark } from '../primitives/StatusMark';
import { type HandleControl, useHandleProps } from '../primitives/use-handle-props';
import { type PictureState, usePicture } from '../use-picture';
import styles from './Interleaving.module.css';
import { moveStep } from './move-step';

/** With more orders, the tally has room only for their marks. */
const MAX_SPELLED_ORDERS = 10;

type Layout = InterleavingPicture['shared'];

interface StepCardProps extends ComponentProps<'div'> {
  readonly control: HandleControl;
  readonly findRow: (pointer: { clientY: number }) => number;
}

function StepCard({ control, findRow, ...props }: StepCardProps) {
  return <div {...useHandleProps(control, findRow, 'vertical')} {...props} />;
}

export function Interleaving({ picture }: { readonly picture: InterleavingPicture }) {
  const state = usePicture(picture);
  const { actors, steps, rows, stateLabel } = picture.shared;
  const { drawing } = state.frame;
  const control = state.getControl('order');
  const getRow = (step: number) => rows[control.index]?.[step] ?? 0;
  const lanes = useRef<HTMLDivElement>(null);
  const findRow = ({ clientY }: { clientY: number }) => {
    const { top = 0, height = 1 } = lanes.current?.getBoundingClientRect() ?? {};
    return Math.floor((steps.length * (clientY - top)) / height);
  };
  return (
    <PictureFrame state={state}>
      <div className={styles.layout}>
        <div className={styles.run}>
          <div className={styles.actors}>
            {actors.map(({ label, icon }) => (
              <p key={label}>
                <Icon name={icon} size={18} />
                {label}
              </p>
            ))}
          </div>
          <p className={styles.heading}>{stateLabel}</p>
          <div ref={lanes} className={styles.lanes}>
            {/* The cards keep their place in the document, and with it the focus and the pointer. */}
            {drawing.map(({ label, word, text, tone }, i) => {
              const { tag = '', actor = 0 } = steps[i] ?? {};
              const handle = {
                label: `${actors[actor].label}: ${label}`,
                options: steps.map((_, row) => `step ${row + 1} of ${steps.length}, ${text}`),
                index: getRow(i),
                select: (row: number) => control.select(moveStep(rows, control.index, i, row)),
              };
              return (
                <StepCard
                  key={tag}
                  control={handle}
                  findRow={findRow}
                  className={cx(styles.step, toneClass(tone))}
                  data-actor={actor}
                  data-tone={tone}
                >
                  <span className={styles.grip}>
                    <svg width="16" height="16" viewBox="0 0 24 24" aria-hidden="true">
                      <path d="M8 9l4-4 4 4M8 15l4 4 4-4" />
                    </svg>
                  </span>
                  <b>{label}</b>
                  <Tag tag={tag} word={word} actor={actor} />
                  <span className={styles.result}>{text}</span>
                </StepCard>
              );
            })}
          </div>
          <ol className={styles.states} aria-label={stateLabel}>
            {sortByRow(drawing, rows[control.index]).map(({ state: tokens }, row) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a row is a fixed slot.
              <li key={row}>
                {tokens.map((token, i) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: as above.
                  <Token key={i} {...token} />
                ))}
              </li>
            ))}
          </ol>
        </div>
        <Tally state={state} layout={picture.shared} words={drawing.map(({ word }) => word)} />
      </div>
    </PictureFrame>
  );
}

const sortByRow = <T,>(items: readonly T[], rows: readonly number[] = []): T[] =>
  items.map((_, row) => items[rows.indexOf(row)] as T);

function Tag({ tag, word, actor }: Layout['steps'][number] & { readonly word: string }) {
  return (
    <span className={styles.tag} data-actor={actor} translate={word === tag ? 'no' : undefined}>
      {word}
    </span>
  );
}

function Tally({
  state,
  layout: { steps, rows, harm },
  words,
}: {
  state: PictureState;
  words: readonly string[];
  layout: Layout;
}) {
  const { options, index, select } = state.getControl('order');
  const statuses = options.map((_, order) => state.peek({ order }).verdict.status);
  const count = statuses.filter((status) => status === 'violated').length;
  const tags = steps.map((step, i) => ({ ...step, word: words[i] ?? step.tag }));
  const isSpelled = options.length <= MAX_SPELLED_ORDERS;
  return (
    <div>
      <p className={cx(styles.tally, toneClass(count > 0 ? 'harm' : 'ok'))}>
        {harm}{' '}
        <b>
          in {count} of {options.length} orderings
        </b>
      </p>
      <div className={styles.orders} data-spelled={isSpelled}>
        {statuses.map((status, order) => (
          <button
            key={options[order]}
            type="button"
            aria-pressed={order === index}
            onClick={() => select(order)}
          >
            {isSpelled ? (
              sortByRow(tags, rows[order]).map((step) => <Tag key={step.tag} {...step} />)
            ) : (
              <span className="visually-hidden">{options[order]}</span>
            )}
            <StatusMark status={status} isSolid />
          </button>
        ))}
      </div>
    </div>
  );
}
