/** The decorative drawings of lessons and topics. */
import { parts } from 'virtual:lessons';
import type { ReactNode } from 'react';
import type { Drawing } from '#/course/author/thumbnail';
import { cx } from '#/web/ui';
import styles from './Thumbnail.module.css';

const drawings = import.meta.glob<Drawing>('/lessons/*/thumbnail.ts', { import: 'default', eager: true });
const findDrawing = (slug: string): Drawing | undefined => drawings[`/lessons/${slug}/thumbnail.ts`];

/** Returns a lesson's own drawing, or else the first one in its part. It is empty if there is none. */
export function getLessonDrawing(slug: string): Drawing {
  const part = parts.find(({ lessons }) => lessons.some((lesson) => lesson.slug === slug));
  return findDrawing(slug) ?? part?.lessons.map((lesson) => findDrawing(lesson.slug)).find(Boolean) ?? [];
}

function renderShape(shape: Drawing[number], key: number): ReactNode {
  if ('path' in shape) return <path key={key} d={shape.path} data-tone={shape.tone} data-look={shape.look} />;
  if (!('text' in shape)) return <g key={key}>{shape.map(renderShape)}</g>;
  return (
    <text key={key} x={shape.x} y={shape.y} dy="0.35em" data-tone={shape.tone} data-on={shape.on}>
      {shape.text}
    </text>
  );
}

interface Props {
  drawing: Drawing;
  className?: string | undefined;
}

export function Thumbnail({ drawing, className }: Props) {
  return (
    <svg className={cx(styles.thumbnail, className)} viewBox="0 0 104 68" aria-hidden="true">
      {drawing.map(renderShape)}
    </svg>
  );
}
