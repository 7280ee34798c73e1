/** Says what a server does about terms and votes in an event, and why. */

import type { SceneEvent } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import { getLog } from '../cluster-state';
import type { ServerState } from '../state';
import type { RaftMessages } from '../types';

/** An event of a server. Servers are named by their ids. */
export interface ServerEvent extends SceneEvent {
  readonly name: string;
  /** Null before a restart. */
  readonly previous: ServerState | null;
  readonly state: ServerState;
}

/** Returns null for an event of a client, or one that ends in a crash. */
export function toServerEvent(event: SceneEvent): ServerEvent | null {
  const name = event.trigger.node as string;
  const getState = ({ nodes }: View) => {
    const server = nodes.find(({ id, role }) => id === name && role === 'server');
    return server ? getNodeState<ServerState>(server) : null;
  };
  const state = getState(event.after);
  return state && { ...event, name, previous: getState(event.before), state };
}

const formatVote = ({ name, state }: ServerEvent) => (state.votedFor === name ? 'itself' : state.votedFor);

function describeVoteRequest(event: ServerEvent, candidate: string, lastLogTerm: number): string {
  const { name, state, after } = event;
  const ownTerm =
    after.nodes
      .filter(({ id }) => id === name)
      .flatMap(getLog)
      .at(-1)?.term ?? 0;
  if (state.votedFor === candidate && ownTerm > 0 && lastLogTerm > ownTerm)
    return `${name} votes for ${candidate}: last term ${lastLogTerm} beats its own last term ${ownTerm}.`;
  if (state.votedFor === candidate)
    return `${name} gives its vote for term ${state.currentTerm} to ${candidate}.`;
  if (state.votedFor !== '')
    return `${name} refuses: it has voted for ${formatVote(event)} in term ${state.currentTerm}.`;
  return lastLogTerm > 0 && ownTerm > lastLogTerm
    ? `${name} refuses: its log ends in term ${ownTerm}, and ${candidate} reported only term ${lastLogTerm}.`
    : `${name} refuses: ${candidate} asked with older data than ${name} has.`;
}

function describeVote({ name, previous, state }: ServerEvent, term: number): string {
  if (term < state.currentTerm) return `${name} ignores this answer: it is for term ${term}.`;
  if (previous?.role === 'leader') return `${name} has already won.`;
  if (state.role === 'leader') return `${name} has two of three votes, and leads term ${term}.`;
  return state.role === 'candidate'
    ? `${name} still has only its own vote.`
    : `${name} is no longer asking for votes.`;
}

/**
 * Describes an event in a cluster of three servers.
 * @param describeReplication Describes any other message that isn't from an older term.
 */
export function describeElection(
  event: ServerEvent,
  describeReplication: (event: ServerEvent) => string | null,
): string | null {
  const { trigger, name, previous, state } = event;
  const term = state.currentTerm;
  if (!previous) {
    if (term === 0) return `${name} restarts, and finds no vote on its disk.`;
    return `${name} restarts, and reads its disk: term ${term}, ${state.votedFor ? `voted for ${formatVote(event)}` : 'no vote'}.`;
  }
  const isNewTerm = term > previous.currentTerm;
  if (trigger.type !== 'delivered') return isNewTerm ? `${name} starts an election for term ${term}.` : null;

  const { kind, body } = asMessage<RaftMessages>(trigger);
  if ((kind === 'RequestVote' || kind === 'AppendEntries') && body.term < term)
    return `${name} ${kind === 'AppendEntries' && state.role === 'leader' ? 'ignores' : 'refuses'} ${trigger.from}’s message from term ${body.term}: ${name} is already in term ${term}.`;
  const news =
    isNewTerm && previous.role === 'leader' ? `${name} hears of term ${term}, and stops leading.` : null;
  if (kind === 'Vote') return news ?? describeVote(event, body.term);
  if (kind === 'Appended' && news) return news;
  const action =
    kind === 'RequestVote'
      ? describeVoteRequest(event, trigger.from, body.lastLogTerm)
      : describeReplication(event);
  return news && action ? `${news} ${action}` : (news ?? action);
}
