/** Another scenario than the lesson's own, in its figure at its opening moment, to be played and broken. */

import type { ReactNode } from 'react';
import { useLesson } from '../lesson/LessonContext';
import { OwnRun } from './OwnRun';

export interface StageProps {
  /** Which of the lesson's stages. */
  name: string;
  /** What is in the figure, and what to try in it. */
  children?: ReactNode;
}

export function Stage({ name, children }: StageProps) {
  const { scenario, module } = useLesson().labOn(name);
  return (
    <OwnRun part="stage" scenario={scenario} module={module}>
      {children}
    </OwnRun>
  );
}
