/** A sitting of the final test, of Test me or of a review. It survives Back and reload. Its first attempts go to the progress. */

import type { ListedPuzzle } from 'virtual:lesson-puzzle-index';
import { useLayoutEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import type { CaseId } from '#/course/drills/case-code';
import type { ListedDrill } from '#/course/drills/drills';
import { getHeadingId } from '#/course/heading-id';
import type { FirstAttemptResult } from '#/web/progress/answer';
import type { SavedResponses } from '#/web/question';
import { useEntrySnapshot } from '#/web/ui';
import type { SelectedQuestion } from './select-questions';

export interface SessionWork {
  readonly saved: SavedResponses;
  readonly result: FirstAttemptResult | null;
}

interface SelectedCase {
  readonly drill: ListedDrill;
  readonly caseId: CaseId;
}

export type SessionQuestion = SelectedQuestion & SessionWork;
export type SessionCase = SelectedCase & SessionWork;

export interface ReviewSession {
  readonly mode: 'final-test' | 'test-me' | 'review';
  /** Set in a retry, which saves nothing: the sitting whose misses it asks again. */
  readonly firstTry?: ReviewSession | undefined;
  readonly steps: readonly SessionQuestion[];
  /** In a test, these follow the questions. */
  readonly cases?: readonly SessionCase[];
  /** In the final test, these come last. Their plays are in the progress. */
  readonly breaks?: readonly ListedPuzzle[];
  /** The current question, case or Break, or their total once the session is over. */
  readonly index: number;
}

const NO_SESSION: ReviewSession = { mode: 'review', steps: [], index: 0 };

export const countSteps = ({ steps, cases = [], breaks = [] }: ReviewSession): number =>
  steps.length + cases.length + breaks.length;

export const getSectionPath = (slug: string, section: string): string =>
  `/learn/${slug}/#${getHeadingId(section)}`;

export interface SessionPlan extends Pick<ReviewSession, 'mode' | 'firstTry' | 'breaks'> {
  readonly questions: readonly SelectedQuestion[];
  readonly cases?: readonly SelectedCase[];
}

export function useSession() {
  const [session, setSession] = useState(NO_SESSION);
  const restored = useEntrySnapshot(() => session);
  useLayoutEffect(() => {
    // Release 4.0 saved its sittings without a mode.
    if (restored?.mode) setSession(restored);
  }, [restored]);

  return {
    session,
    isActive: session.index < countSteps(session),
    start({ questions, cases = [], ...rest }: SessionPlan): void {
      const saved = { responses: [], hints: 0 };
      setSession({
        steps: questions.map((question) => ({ ...question, saved, result: null })),
        cases: cases.map((selected) => ({ ...selected, saved, result: null })),
        ...rest,
        index: 0,
      });
    },
    restore: setSession,
    change(next: ReviewSession): void {
      flushSync(() => setSession(next));
      if (next.index < countSteps(next)) return;
      // The results replace the whole page.
      document.querySelector('h1')?.focus({ preventScroll: true });
      scrollTo({ top: 0, behavior: 'instant' });
    },
  };
}
