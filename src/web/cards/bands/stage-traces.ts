/** What a part doesn't hold, but almost did or once did. The state alone can't show why a run ended as it did. */

import { getActor, type RunEvent } from '#/engine/cards/describe-run';
import { type Execution, evaluate } from '#/engine/cards/state';
import { formatRow, getStepKey, shorten } from '../replay/stage-words';
import { formatSlotRow, listLocks, type Moment } from './stage-tokens';

export interface Trace {
  readonly label:
    | 'not committed'
    | 'unfinished'
    | 'rolled back'
    | 'undone'
    | 'refused'
    | 'not saved'
    | 'same key'
    | 'duplicate'
    | 'overwritten'
    | 'deleted'
    | 'expired'
    | 'evicted'
    | 'removed';
  readonly texts: readonly string[];
  /** It may still take effect. */
  readonly isPending?: boolean;
}

const listChanges = (moment: Moment, part: string, locks: Execution['locks']): string[] =>
  locks.flatMap(({ slot, pending }) =>
    pending !== undefined && moment.program.slots[slot]?.item.store === part
      ? [formatSlotRow(moment, slot, pending)]
      : [],
  );

function findRefusal(moment: Moment, part: string, event: RunEvent): Trace | undefined {
  const { step, outcome } = event;
  if (step?.part !== part || outcome === 'ok') return undefined;
  if (step.kind === 'call') {
    const cause = getStepKey(moment, step, getActor(event) as Execution) ? 'same key' : 'duplicate';
    return { label: outcome === 'duplicate' ? cause : 'refused', texts: [shorten(step.card.call)] };
  }
  if (step.kind !== 'statement' || !('write' in step.card)) return undefined;
  const value = evaluate(step.card.value ?? 1, getActor(event) as Execution);
  // The write only changes no row. Whether the user is refused is up to the next steps.
  return { label: 'not saved', texts: [formatRow(moment, step.item.name, value)] };
}

function findLostRow(moment: Moment, part: string, event: RunEvent): Trace | undefined {
  const { program, events } = moment;
  const { before, state, move } = event;
  for (const [slot, { item }] of program.slots.entries()) {
    const row = before.rows[slot];
    if (item.store !== part || !row || row.value === state.rows[slot]?.value) continue;
    const texts = [formatSlotRow(moment, slot, row)];
    if ('slot' in move) return { label: move.kind === 'eviction' ? 'evicted' : 'expired', texts };
    if (!state.rows[slot]) return { label: 'deleted', texts };
    // Nothing is lost if a counter counts, or if a worker replaces a first value or its own.
    const isCounter = program.steps.some(({ card }) => 'change' in card && card.change === item.name);
    const write = events.find((other) => other.state.rows[slot] === row && other.before.rows[slot] !== row);
    if (!isCounter && write && getActor(write)?.serial !== getActor(event)?.serial)
      return { label: 'overwritten', texts };
  }
  return undefined;
}

function findLoss(moment: Moment, part: string, event: RunEvent): Trace | undefined {
  const { before, state, isRolledBack } = event;
  const released = isRolledBack ? listLocks(before).filter((lock) => !listLocks(state).includes(lock)) : [];
  const rolledBack = listChanges(moment, part, released);
  if (rolledBack.length > 0) return { label: moment.brief ? 'undone' : 'rolled back', texts: rolledBack };
  if (before.messages.some((message) => message.queue === part && !state.messages.includes(message)))
    return { label: 'removed', texts: ['message'] };
  return findRefusal(moment, part, event) ?? findLostRow(moment, part, event);
}

/** Lists a part's uncommitted changes, and the last thing that it has lost or refused, until it changes again. */
export function listTraces(moment: Moment, part: string): Trace[] {
  const pending = listChanges(moment, part, listLocks(moment.state));
  const hidesCommit = moment.brief?.flows.every(({ offersTransaction }) => !offersTransaction);
  const label = hidesCommit ? 'unfinished' : 'not committed';
  const traces: Trace[] = pending.length > 0 ? [{ label, texts: pending, isPending: true }] : [];
  for (const event of moment.events.toReversed()) {
    const loss = findLoss(moment, part, event);
    if (loss) return [...traces, loss];
    const { step, outcome } = event;
    if (step?.part === part && step.kind !== 'commit' && outcome === 'ok' && !('read' in step.card)) break;
  }
  return traces;
}
