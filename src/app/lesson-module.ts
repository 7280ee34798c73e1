/** The exports of the virtual module that the build generates for each lesson. */
import type { ComponentType } from 'react';
import type { LessonData } from '#/course/schema/lesson';

export interface LessonModule {
  /** The compiled MDX page. */
  Body: ComponentType<{ components: Record<string, unknown> }>;
  data: LessonData;
  /** The three lines of "What you can now say". */
  takeaways: readonly string[];
  startsWithPrediction: boolean;
  /** The verification result of each claim at build time. Empty in development. */
  claimResults: Readonly<Record<string, { readonly verdict: string; readonly detail: string }>>;
}

/** The part of a lesson's front matter that every page loads. Keep it small. */
export interface ListedLesson {
  slug: string;
  number: number;
  /** The number of the course part that contains the lesson. */
  part: number;
  title: string;
  /** The technical term that the lesson teaches. */
  term: string;
  /** The main idea in one sentence, shown as the subtitle. */
  summary: string;
  /** The teaser shown at the end of the previous lesson. */
  teaser: string;
  minutes: number;
}
