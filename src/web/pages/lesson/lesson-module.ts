/** The exports of the virtual module that the build generates for each lesson. */
import type { ComponentType } from 'react';
import type { ComputedPicture } from '#/course/pictures/computed-picture';
import type { LessonData } from '#/course/schema/lesson';
import type { StatementTitle } from '#/course/statement';

export interface LessonModule {
  /** The compiled MDX page. */
  Body: ComponentType<{ components: Record<string, unknown> }>;
  data: LessonData;
  /** Downloads the lesson's computed pictures, by name. */
  loadPictures(): Promise<Readonly<Record<string, ComputedPicture>>>;
  /** The three lines of "What to remember". */
  takeaways: readonly string[];
  errors: readonly ErrorMessage[];
}

/** An error message of a real system, from a lesson's front matter. */
export interface ErrorMessage {
  readonly system: string;
  readonly message: string;
  readonly means: string;
  /** The URL of a page that has the message. */
  readonly source: string;
}

/** Estimated whole minutes. */
export interface LessonMinutes {
  /** The text, the pictures and the code, up to the recap. */
  readonly reading: number;
  /** The puzzles and the questions. */
  readonly practice: number;
}

/** The part of a lesson's front matter that every page loads. Keep it small. */
export interface ListedLesson {
  slug: string;
  /** The position in the course, from 1. */
  number: number;
  isEssential: boolean;
  /** The subtitle. */
  title: string;
  /** The technical term that the lesson teaches: its heading and page title. */
  term: string;
  /** The main idea in one sentence. */
  summary: string;
  /** The teaser shown at the end of the previous lesson. */
  teaser: string;
  minutes: LessonMinutes;
  /** The header links to the lesson's `<Statement>` with this text, such as "Theorem: CAP theorem". */
  statementLabel: string;
}

/** The front matter that search and the glossary use. It loads on demand. */
export interface SearchableLesson extends Pick<ListedLesson, 'slug' | 'number' | 'term' | 'title'> {
  symptoms: string[];
  /** The glossary entries: a term, its definition and its synonyms. */
  terms: { term: string; means: string; also: string[] }[];
  statements: StatementTitle[];
}
