/** What loading a lesson gives: the chunk the build makes of its folder. */
import type { ComponentType } from 'react';
import type { LessonData } from '#/course/schema/lesson';

export interface LessonModule {
  /** The author's page; it needs the vocabulary for its components. */
  Body: ComponentType<{ components: Record<string, unknown> }>;
  data: LessonData;
  /** What the reader can say at the end. */
  say: readonly string[];
  /** Whether the page begins with the prediction, for which Play waits. */
  asks: boolean;
  /** What the prover said of each claim when this was built; empty while an author writes. */
  proofs: Readonly<Record<string, { readonly verdict: string; readonly detail: string }>>;
}
