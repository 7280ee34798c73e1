/** The modules the build makes out of `lessons/`; see `build/lesson-index.ts`. */
declare module 'virtual:lessons' {
  export const lessons: import('#/tooling/vite/front-matter').ListedLesson[];
}

declare module 'virtual:lesson-folders' {
  export const folders: Record<string, () => Promise<import('./lesson-module').LessonModule>>;
}

declare module 'virtual:lesson-scenarios' {
  /** The scenario of each lesson as it is written; `from` is the lesson's slug. */
  export const ofLessons: { from: string; data: { name: string } }[];
}
