import type { RunEvent } from '#/engine/designs/describe-run';
import { type FatalStep, findFatalStep } from '#/engine/designs/find-fatal-step';
import type { Slot } from '#/engine/designs/program';
import type { StageSource } from './stage-source';
import { formatRow } from './stage-words';

export const KEY_STEP_LABELS = { fatal: 'Fatal step', safeguard: 'Safeguard' } as const;

/** The step on which a replay stops. */
export interface KeyStep extends FatalStep {
  readonly kind: keyof typeof KEY_STEP_LABELS;
  /** What happens in it, as sentences. */
  readonly text: string;
}

export function findKeyStep(source: StageSource): KeyStep | null {
  const { program, run, broken, safeguardIndex } = source;
  if (!run) return null;
  const getEvent = (index: number) => run.events[index] as RunEvent;
  if (safeguardIndex !== undefined)
    return { kind: 'safeguard', index: safeguardIndex, text: getEvent(safeguardIndex).text };
  const fatal = broken && findFatalStep(program, run.events, broken);
  if (!fatal) return null;
  const { text } = getEvent(fatal.index);
  if (!fatal.staleRead) return { ...fatal, kind: 'fatal', text };
  const { index, slot } = fatal.staleRead;
  const row = formatRow(source, (program.slots[slot] as Slot).item.name, getEvent(index).value);
  return { ...fatal, kind: 'fatal', text: `${text} It relies on “${row}”, which it read earlier. That is out of date.` };
}
