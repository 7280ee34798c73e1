/** What became of the newest write: whether the replicas have it, and whether it gave way to an older one. */

import type { OperationRecord, View } from '#/sim';
import { of } from '../by-role';
import type { Teller } from '../telling';
import { asWrite, forgottenWrites, replicasAgree } from './lost';
import { cellsIn } from './replica';
import { valueText } from './stamp';

const textOf = (op: OperationRecord | undefined): string =>
  op === undefined ? '' : (asWrite(op).map(({ value }) => valueText(value))[0] ?? '');

/** What the first replica has under the key of that write. */
function heldInstead(view: View, op: OperationRecord): string {
  const key = asWrite(op)[0]?.key ?? '';
  const cell = of(view, 'replica').flatMap(({ durable }) => cellsIn(durable)[key] ?? [])[0];
  return cell === undefined ? '' : valueText(cell.value);
}

const tookUs = ({ outcome, invokedAt, completedAt }: OperationRecord): number =>
  outcome === 'ok' && completedAt !== null ? completedAt - invokedAt : 0;

export const newestWrite: Teller = {
  outcomes: {
    'nothing written': { says: 'No value has been written yet.', tone: 'plain' },
    writing: { says: '{who} writes {value}.', tone: 'waiting' },
    spreading: { says: '{value} is written. Not every replica has it yet.', tone: 'waiting' },
    kept: { says: 'Every replica has the newest write: {value}.', tone: 'good' },
    apart: { says: 'The replicas disagree about the newest write.', tone: 'apart' },
    unknown: { says: '{who} wrote {value}, and got no answer.', tone: 'apart' },
    lost: { says: 'The newest write, {lost}, is gone. {who} doesn’t know.', tone: 'bad' },
  },
  read({ view, operations }) {
    const writes = operations.filter(({ f }) => f === 'write');
    const [newest, before] = [writes.at(-1), writes.at(-2)];
    const gone = forgottenWrites(view, operations).at(-1);
    const told = gone ?? newest;
    const wrongUs = of(view, 'replica').map(({ offsetUs }) => Math.abs(offsetUs));
    const numbers = {
      // It stands at the beginning of a sentence.
      who: told === undefined ? '' : `${told.node.slice(0, 1).toUpperCase()}${told.node.slice(1)}`,
      value: textOf(newest),
      lost: textOf(gone),
      held: gone === undefined ? textOf(newest) : heldInstead(view, gone),
      /** How far the worse of the clocks is off, and how far apart the last two writes began, in milliseconds. */
      wrong: Math.max(0, ...wrongUs) / 1000,
      /** How long the slowest write took that was acknowledged, in milliseconds. */
      took: Math.max(0, ...writes.map(tookUs)) / 1000,
      between: newest && before ? (newest.invokedAt - before.invokedAt) / 1000 : 0,
    };
    if (newest === undefined) return { outcome: 'nothing written', numbers };
    if (newest.outcome === 'open') return { outcome: 'writing', numbers };
    if (gone !== undefined) return { outcome: 'lost', numbers };
    if (newest.outcome !== 'ok') return { outcome: 'unknown', numbers };
    if (replicasAgree.holds(view, operations)) return { outcome: 'kept', numbers };
    const isSpreading = view.messages.some(({ kind, status }) => kind === 'news' && status !== 'held');
    return { outcome: isSpreading ? 'spreading' : 'apart', numbers };
  },
};
