/** One world of the lesson in its figure, to be played and broken. */

import type { ReactNode } from 'react';
import { useLesson } from '../page/LessonContext';
import { OwnRun } from './OwnRun';

export interface WorldProps {
  /** Which of the lesson's figures. */
  name: string;
  /** What is different in this world, and what to try in it. */
  children?: ReactNode;
}

export function World({ name, children }: WorldProps) {
  const { data, lab } = useLesson();
  const variant = data.figures?.[name];
  if (!variant) throw new Error(`This lesson has no figure called ${name}. Add it to figures in lesson.ts.`);
  return (
    <OwnRun key={name} part="world" scenario={lab.scenario} module={lab.module} variant={variant}>
      {children}
    </OwnRun>
  );
}
