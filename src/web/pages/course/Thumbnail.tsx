/** The decorative drawings of lessons and topics. */
import { parts } from 'virtual:lessons';
import type { ReactNode } from 'react';
import { box, type Drawing, dot, label, path } from '#/course/author/thumbnail';
import { INCIDENT_SLUG } from '#/web/pages/review/practice-answers';
import { cx } from '#/web/ui';
import styles from './Thumbnail.module.css';

const drawings = import.meta.glob<Drawing>('/lessons/*/thumbnail.ts', { import: 'default', eager: true });
const findDrawing = (slug: string): Drawing | undefined => drawings[`/lessons/${slug}/thumbnail.ts`];

const INCIDENT_DRAWING: Drawing = [
  box(16, 12, 58, 44, 'plain', 'card'),
  path('M25 24h32M25 44h26'),
  path('M25 34h22', 'waiting', 'thick'),
  dot(75, 34, 14, 'waiting'),
  label(75, 34, '?', 'waiting', 'solid'),
];

/** Returns a lesson's own drawing, or else the first one in its part. It is empty if there is none. */
export function getLessonDrawing(slug: string): Drawing {
  if (slug === INCIDENT_SLUG) return INCIDENT_DRAWING;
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
