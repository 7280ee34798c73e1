/** What the panel of a choice question shows: a prompt, the result of an answer, or "You’d be right if…". */

import { useMemo, useState } from 'react';
import type { Attempt, Prompt } from '#/course/grading/question-grader';
import { getQuestionState } from '#/course/grading/question-state';
import { getQuestionEnding } from '#/course/puzzles/timed-ending';
import type { QuestionOf } from '#/course/schema/quiz';
import type { Check } from '#/engine/scenario/schema/check';
import { animationTicker, type Player } from '#/web/player';
import { useTimedPlayback } from '#/web/puzzle/playback/playback';
import { createQuestionPlayer } from './create-question-player';
import type { QuestionPanelProps } from './question-panel-props';

export type ChoicePanelProps = QuestionPanelProps<QuestionOf<'predict' | 'transfer' | 'possibilities'>>;

/** `restored` is the result of a saved answer. Its run stands at the end, because the learner hasn't acted. */
type Phase = 'restored' | 'asking' | 'answered' | 'right-if';

/** Returns what a prompt's answers assert about its run. */
function listChecks(question: ChoicePanelProps['question'], promptId: string): readonly Check[] {
  if (question.kind === 'predict') {
    const asked = promptId === question.id ? question : question.twin;
    return asked?.options.flatMap(({ checks }) => checks) ?? [];
  }
  if (question.kind === 'transfer') return [];
  return question.items.find(({ id }) => id === promptId)?.checks ?? [];
}

function useQuestionRun(
  { scenario: lessonScenario, module }: ChoicePanelProps['lesson'],
  question: ChoicePanelProps['question'],
  prompt: Prompt,
  result: Attempt | undefined,
  phase: Phase,
) {
  const scene = question.kind === 'transfer' ? undefined : question.scene;
  const scenario = useMemo(
    () => (scene ? { ...lessonScenario, scene } : lessonScenario),
    [lessonScenario, scene],
  );
  const played = phase === 'right-if' ? result?.rightIf?.variant : result?.variant;
  const variant = played ?? prompt.run?.variant;
  // Another run may differ before the pause, so it plays from its start.
  const pauseBefore = variant === prompt.run?.variant ? prompt.run?.pauseBefore : undefined;
  const isAtEnd = played !== undefined && phase === 'restored';
  const ending = useMemo(
    () => played && getQuestionEnding({ scenario, module, variant: played }, listChecks(question, prompt.id)),
    [scenario, module, played, question, prompt.id],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: each prompt starts paused, even if it has the same run.
  const player = useMemo(() => {
    if (!variant) return null;
    const created = createQuestionPlayer({ scenario, module, ticker: animationTicker }, variant, pauseBefore);
    if (isAtEnd) created.seek(ending?.stopUs ?? created.endUs);
    return created;
  }, [scenario, module, variant, pauseBefore, isAtEnd, prompt.id]);
  const playback = useTimedPlayback(played ? player : null, ending?.stopUs, isAtEnd);
  // The verdict stays while the learner goes back through the run.
  const [endedPlayer, setEndedPlayer] = useState<Player | null>(null);
  if (playback?.state === 'ended' && endedPlayer !== player) setEndedPlayer(player);
  const isResultPending = playback !== null && endedPlayer !== player;
  return { player, playback, stopUs: ending?.stopUs ?? null, isResultPending };
}

export function useChoiceQuestion({ question, lesson, saved, onChange, isExam }: ChoicePanelProps) {
  const state = useMemo(() => getQuestionState(question, saved.responses), [question, saved.responses]);
  const [phase, setPhase] = useState<Phase>('restored');
  const [hintIndex, setHintIndex] = useState(
    saved.hints > 0 && state.attempts.length === 0 ? saved.hints - 1 : null,
  );

  const last = state.attempts.at(-1);
  const isAskedAgain = last !== undefined && last.prompt.id === state.prompt?.id;
  const result = state.isFinished || (phase !== 'asking' && !isAskedAgain) ? last : undefined;
  const prompt = (result?.prompt ?? state.prompt) as Prompt;
  // The later hints work through the original's run, so they would mislead in its twin.
  const hints = prompt.change ? question.hints.slice(0, 1) : question.hints;
  const hintAfterMiss = Math.min(hints.length, saved.hints + state.attempts.length) - 1;
  const shownHint = hintIndex ?? (isAskedAgain ? hintAfterMiss : null);

  return {
    ...state,
    ...useQuestionRun(lesson, question, prompt, result, phase),
    /** The prompt that is asked, or that `result` answers. */
    prompt,
    /** The answer whose result is shown. */
    result,
    /** The miss after which the same prompt is asked again. */
    miss: isAskedAgain ? last : undefined,
    rightIf: phase === 'right-if' ? result?.rightIf : undefined,
    offersHints: !isExam,
    hint: isExam || shownHint === null ? undefined : hints[shownHint % hints.length],
    hasOtherHint: shownHint === null || hints.length > 1,
    phase,
    setPhase,
    respond(response: string): void {
      onChange({
        hints: saved.hints,
        responses: [...state.attempts.map((attempt) => attempt.response), response],
      });
      setPhase('answered');
      setHintIndex(null);
    },
    showHint(): void {
      const index = shownHint === null ? 0 : (shownHint + 1) % hints.length;
      setHintIndex(index);
      if (index >= saved.hints) onChange({ responses: saved.responses, hints: index + 1 });
    },
  };
}

export type ChoiceState = ReturnType<typeof useChoiceQuestion>;
