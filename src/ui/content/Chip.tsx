/**
 * An inline label with the shape that it has in a figure, so colour is never the only cue. Can be a link or a
 * button.
 */
import type { ReactNode } from 'react';
import { cx } from '../cx';
import type { Hue } from '../tokens';
import styles from './Chip.module.css';
import { ChipMark, type ChipShape } from './ChipMark';

export interface ChipProps {
  shape: ChipShape;
  /** Defaults to the text colour. */
  hue?: Hue | undefined;
  /** Renders a link. */
  href?: string | undefined;
  /** Renders a button. */
  onClick?: (() => void) | undefined;
  /** True if the thing that it names is selected elsewhere. */
  highlighted?: boolean | undefined;
  className?: string | undefined;
  children: ReactNode;
}

export function Chip({ shape, hue, href, onClick, highlighted = false, className, children }: ChipProps) {
  const classes = cx(
    styles.chip,
    hue && styles[hue],
    highlighted && styles.highlighted,
    (href || onClick) && styles.active,
    className,
  );
  const content = (
    <>
      <ChipMark shape={shape} />
      {children}
    </>
  );
  if (href !== undefined) {
    return (
      <a className={classes} href={href} onClick={onClick}>
        {content}
      </a>
    );
  }
  if (!onClick) return <span className={classes}>{content}</span>;
  return (
    <button type="button" className={classes} aria-pressed={highlighted} onClick={onClick}>
      {content}
    </button>
  );
}
