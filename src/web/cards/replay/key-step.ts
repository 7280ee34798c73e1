import type { RunDescription, RunEvent } from '#/engine/cards/describe-run';
import { type FatalStep, findFatalStep } from '#/engine/cards/find-fatal-step';
import type { Slot } from '#/engine/cards/program';
import { capitalize } from '#/engine/text';
import { describeLane } from './stage-lanes';
import type { StageSource } from './stage-source';
import { formatRow } from './stage-words';

export const KEY_STEP_LABELS = { fatal: 'Fatal step', safeguard: 'Safeguard' } as const;

/** The step on which a replay stops. */
export interface KeyStep extends FatalStep {
  readonly kind: keyof typeof KEY_STEP_LABELS;
  /** What happens in it, as sentences. */
  readonly text: string;
}

const FALSE_ANSWER_TEXTS = { early: 'But its work can still fail.', unsaved: 'But it has saved nothing.' };

function describeCause(
  source: StageSource,
  run: RunDescription,
  { staleRead, overtakenBy, falseAnswer }: FatalStep,
): string {
  if (falseAnswer) return FALSE_ANSWER_TEXTS[falseAnswer];
  if (overtakenBy)
    return `${capitalize(describeLane(source, run, overtakenBy).name)} had already written this data.`;
  if (!staleRead) return '';
  if (source.brief) return `What it saw in step ${staleRead.index + 1} is no longer true.`;
  const { item } = source.program.slots[staleRead.slot] as Slot;
  const { value } = run.events[staleRead.index] as RunEvent;
  return `It read “${formatRow(source, item.name, value)}” earlier, but that is no longer true.`;
}

export function findKeyStep(source: StageSource): KeyStep | null {
  const { program, run, broken, safeguard } = source;
  if (!run) return null;
  if (safeguard) return { ...safeguard, kind: 'safeguard' };
  const fatal = broken && findFatalStep(program, run.events, broken);
  if (!fatal) return null;
  return {
    ...fatal,
    kind: 'fatal',
    text: `${run.events[fatal.index]?.text} ${describeCause(source, run, fatal)}`.trimEnd(),
  };
}
