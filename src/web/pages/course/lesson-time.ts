import type { LessonMinutes } from '#/web/pages/lesson/lesson-module';

/** Formats an estimate as "45 min" or "5½ hours". From 75 minutes, it is rounded to half hours. */
export function formatMinutes(minutes: number): string {
  if (minutes < 75) return `${minutes} min`;
  const halfHours = Math.round(minutes / 30);
  return `${Math.floor(halfHours / 2)}${halfHours % 2 === 1 ? '½' : ''} hours`;
}

/** Formats the total time of some lessons, reading and practice together. */
export const formatLessonTime = (lessons: readonly { readonly minutes: LessonMinutes }[]): string =>
  formatMinutes(lessons.reduce((sum, { minutes }) => sum + minutes.reading + minutes.practice, 0));
