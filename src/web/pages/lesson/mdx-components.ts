/** The components available in `lesson.mdx`. */

import type { PageComponentName } from '#/course/verify/page-components';
import { InProduction, Setting, Snippet, Symptom } from './components/InProduction';
import { Intro } from './components/Intro';
import { Checklist, FailureTable } from './components/lazy-components';
import { Picture } from './components/Picture';
import { Limitations, Pitfalls, Sources, Term } from './components/prose';
import { LessonPuzzles } from './puzzles/LessonPuzzles';
import { Quiz } from './questions/Quiz';

export const mdxComponents = {
  Intro,
  Term,
  Picture,
  Puzzles: LessonPuzzles,
  FailureTable,
  Checklist,
  Pitfalls,
  InProduction,
  Snippet,
  Setting,
  Symptom,
  Limitations,
  Quiz,
  Sources,
} satisfies Readonly<Record<PageComponentName, unknown>>;
