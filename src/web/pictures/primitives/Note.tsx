import type { Tone } from '#/course/pictures/computed-picture';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import styles from './primitives.module.css';

/** The height of a note with one line of text under its title, in pixels. */
export const NOTE_HEIGHT = 40;

export interface NoteText {
  readonly title: string;
  readonly text: string;
  readonly tone: Tone;
}

interface Props extends NoteText {
  /** The leader's position, in percent of the enclosing `<svg>`'s width. */
  readonly x: number;
  /** The top of the text, and the point that the leader ends at, in pixels. */
  readonly y: number;
  readonly targetY: number;
  /** The side of the leader that the text is on. */
  readonly side: 'left' | 'right';
  /** The room for the text, in pixels. Defaults to the room up to the edge of the `<svg>`. */
  readonly width?: number;
}

/** A bold title and a line of text beside a vertical dotted leader, inside an `<svg>`. */
export function Note({ title, text, tone, x, y, targetY, side, width }: Props) {
  const isLeft = side === 'left';
  return (
    <g className={toneClass(tone)}>
      <line
        className={styles.leader}
        x1={`${x}%`}
        x2={`${x}%`}
        y1={targetY}
        y2={targetY > y ? y + 2 : y + NOTE_HEIGHT - 2}
      />
      <foreignObject
        className={styles.noteBox}
        x={isLeft && width === undefined ? 0 : `${x}%`}
        transform={isLeft && width !== undefined ? `translate(${-width})` : undefined}
        y={y}
        width={width ?? `${isLeft ? x : 100 - x}%`}
        height={NOTE_HEIGHT}
      >
        <p className={styles.note} data-side={side}>
          <b>{title}</b> {text}
        </p>
      </foreignObject>
    </g>
  );
}

/** A numbered disc inside an `<svg>`, which stands for a note where there is no room for its text. */
export function NoteNumber(props: { number: number; tone: Tone; x: number | string; y: number | string }) {
  return (
    <g className={cx(styles.noteNumber, toneClass(props.tone))}>
      <circle cx={props.x} cy={props.y} r="11" />
      <text x={props.x} y={props.y} dy="4.5">
        {props.number}
      </text>
    </g>
  );
}

/** The notes that the `NoteNumber`s of a drawing stand for. */
export function NoteList({ notes }: { readonly notes: readonly NoteText[] }) {
  if (notes.length === 0) return null;
  return (
    <ol className={styles.noteList}>
      {notes.map(({ title, text, tone }, i) => (
        <li key={title} className={toneClass(tone)}>
          <span aria-hidden="true">{i + 1}</span>
          <p>
            <b>{title}</b> {text}
          </p>
        </li>
      ))}
    </ol>
  );
}
