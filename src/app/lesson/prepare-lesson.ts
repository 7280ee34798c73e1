/** A narrow entry point for `import()`. Importing `#/lesson` dynamically would defeat tree shaking. */
export { prepareLesson } from '#/lesson';
