/** The components available in `lesson.mdx`. */

import type { PageComponentName } from '#/course/verify/page-components';
import { Term } from '#/web/ui';
import { InProduction, Setting, Snippet, Symptom } from './components/InProduction';
import { Intro } from './components/Intro';
import { Checklist, FailureTable } from './components/lazy-components';
import { Picture } from './components/Picture';
import { Limitations, Pitfalls, Sources } from './components/prose';
import { Quiz } from './quiz/Quiz';

export const mdxComponents = {
  Intro,
  Term,
  Picture,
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
