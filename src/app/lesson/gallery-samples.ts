/** A narrow entry point for the gallery's sample questions, which keeps them out of lesson pages. */
export { createLogLesson, createSampleLesson, prepareLesson } from '#/lesson';
