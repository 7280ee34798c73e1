import { lessons } from 'virtual:lessons';
import { hasFinishedLesson, type Progress } from '#/web/progress';

export const listFinished = (progress: Progress) =>
  lessons.filter(({ slug }) => hasFinishedLesson(progress, slug));
