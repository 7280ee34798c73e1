import type { Question } from '#/course/schema/quiz';
import { ClocksPicture } from './ClocksPicture';
import { PointsPicture } from './PointsPicture';

/** Draws a skill's picture unanswered, for print. The other kinds of question have none. */
export function SkillPicture({ question }: { question: Question }) {
  if (question.kind === 'linearization-points') return <PointsPicture question={question} />;
  return question.kind === 'fill-clocks' && <ClocksPicture question={question} />;
}
