import { Challenge } from '../challenge/Challenge';
import { useLesson } from '../LessonContext';
import { LessonPuzzles } from './LessonPuzzles';
import { listLessonPuzzles } from './list-lesson-puzzles';

export function ChallengeOrPuzzles() {
  const { slug, data } = useLesson();
  if (listLessonPuzzles(slug).length > 0) return <LessonPuzzles />;
  return data.challenge && <Challenge challenge={data.challenge} />;
}
