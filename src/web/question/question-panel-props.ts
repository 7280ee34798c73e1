import type { ReactNode } from 'react';
import type { Question } from '#/course/schema/quiz';
import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';

/** All that a question's state is derived from. */
export interface SavedResponses {
  /** Oldest first. See `getQuestionState`. */
  readonly responses: readonly string[];
  /** How many hints the learner has asked for. */
  readonly hints: number;
}

export interface QuestionPanelProps<Kind extends Question = Question> {
  question: Kind;
  /** The lesson that the question belongs to. Its slug varies the order of the options. */
  lesson: { readonly slug: string; readonly scenario: Scenario; readonly module: ProtocolModule };
  saved: SavedResponses;
  onChange: (saved: SavedResponses) => void;
  /** See `usePendingResult`. Must keep its identity between renders. */
  onPendingChange?: ((isResultPending: boolean) => void) | undefined;
  /** Renders the button that leads on from an answered question. It is plain while the learner can still try again. */
  renderNext: (variant: 'primary' | 'plain') => ReactNode;
  /** The address of the section that explains the answer. It is offered at the end, after a miss. */
  sectionUrl?: string | undefined;
  /** Offers no hints. */
  isExam?: boolean | undefined;
  /** Wraps the title in a heading. Defaults to an `h3`. */
  renderTitle?: ((title: string) => ReactNode) | undefined;
}
