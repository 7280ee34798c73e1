/** What the servers and clients of a bank account on Raft do in each event, in words. */

import type { SceneEvent } from '#/engine/contracts/scene';
import { asMessage } from '#/engine/contracts/selectors';
import type { Json } from '#/engine/sim';
import { getLog } from '../cluster-state';
import { OPENING_BALANCE, PAYOUT } from '../scenarios/puzzles/account';
import { parseCallId } from '../state-machine';
import type { LogEntry, RaftMessages } from '../types';
import { describeElection, type ServerEvent, toServerEvent } from './describe-election';

/** @param withdrawn The register's value. */
export const formatBalance = (withdrawn: Json): string => `$${OPENING_BALANCE - Number(withdrawn)}`;

/** Returns the name of the client whose withdrawal is the last among some entries, or null. */
export function findPayee(
  entries: readonly LogEntry[],
  { getName }: Pick<SceneEvent, 'getName'>,
): string | null {
  const entry = entries.findLast(({ f }) => f === 'cas');
  return entry ? getName(parseCallId(entry.call).client) : null;
}

const findSent = ({ entries }: SceneEvent) => {
  const sent = entries.find((entry) => entry.type === 'sent');
  return sent && asMessage<RaftMessages>(sent);
};

function describeAppend(event: ServerEvent, leader: string, entries: readonly LogEntry[]): string {
  const { name, state, after } = event;
  if (state.role === 'leader') return `${name} leads this term itself, and ignores ${leader}.`;
  const reply = findSent(event);
  if (reply?.kind === 'Appended' && !reply.body.success) return `${name} asks for the entries that it lacks.`;
  const payee = findPayee(entries, event);
  if (!payee) return `${name} follows ${leader}.`;
  const storedPayee = findPayee(after.nodes.filter(({ id }) => id === name).flatMap(getLog), event);
  return storedPayee === payee
    ? `${name} copies ${payee}’s payout.`
    : `${name} mistakes it for ${storedPayee}’s payout, which has the same term and number, and says “copied”.`;
}

function describeReplication(event: ServerEvent): string | null {
  const { trigger, name, state, getName } = event;
  if (trigger.type !== 'delivered') return null;
  const { kind, body, from } = asMessage<RaftMessages>(trigger);
  if (kind === 'AppendEntries') return describeAppend(event, from, body.entries);
  const reply = findSent(event);
  const hasAnswered = reply?.kind === 'answer';
  if (kind === 'request') {
    if (reply?.kind === 'redirect' && reply.body.leader !== '')
      return `${name} tells ${getName(from)} that ${reply.body.leader} is the leader.`;
    if (state.role !== 'leader') return `${name} isn’t the leader, and refuses ${getName(from)}.`;
    if (body.f !== 'read') return `${name} writes down ${getName(from)}’s payout. It needs a second copy.`;
    return hasAnswered ? `${name} answers from its own copy.` : `${name} checks that it still leads.`;
  }
  if (hasAnswered) return `${name} counts 2 copies.`;
  if (state.role !== 'leader') return `${name} no longer leads, and ignores this answer.`;
  return null;
}

function describeClientEvent(event: SceneEvent): string | null {
  const { trigger, getName } = event;
  const name = getName(String(trigger.node));
  const sent = findSent(event);
  if (sent?.kind === 'request')
    return `${name} asks ${sent.to} for ${sent.body.f === 'read' ? 'the balance' : `$${PAYOUT}`}.`;
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<RaftMessages>(trigger);
  // A new leader answers again when it commits the entry.
  if (kind !== 'answer' || !event.entries.some(({ type }) => type === 'completed')) return null;
  if (body.value === true) return `${name} gets $${PAYOUT}.`;
  return body.value === false ? `${name} is declined.` : `${name} sees ${formatBalance(body.value)}.`;
}

export function describeAccountEvent(event: SceneEvent): string | null {
  const serverEvent = toServerEvent(event);
  return serverEvent ? describeElection(serverEvent, describeReplication) : describeClientEvent(event);
}
