/** Reads the state of an election from a view: who leads, who can reach a majority, and who is voting. */

import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import { getTermAndVote } from './disk';
import type { Leader } from './safety';
import type { ServerState } from './state';
import type { RaftDisk, RaftMessages } from './types';

export type Server = ServerState & { readonly id: string; readonly isRunning: boolean };

/** Returns the servers that are running or paused, from the highest term to the lowest. */
export const getServers = (view: View): readonly Server[] =>
  getRoleNodes(view, 'server')
    .flatMap((node) => {
      const state = getNodeState<ServerState>(node);
      return state ? [{ ...state, id: node.id as string, isRunning: node.status === 'running' }] : [];
    })
    .sort((a, b) => b.currentTerm - a.currentTerm);

/** Whether a server can exchange messages with enough of `others` for a majority. It must be among them. */
export function reachesMajority(view: View, { id, members }: Server, others: readonly Server[]): boolean {
  const isOpen = (from: string, to: string) =>
    from === to ||
    view.links.some((link) => link.from === from && link.to === to && !link.cut && link.rules.loss < 1);
  const reachable = others.filter((other) => other.isRunning && isOpen(id, other.id) && isOpen(other.id, id));
  return 2 * reachable.length > members.length;
}

/** Whether all servers run, and one reaches all others over links that lose nothing. They may be slow. */
export function hasFullyConnectedServer(view: View): boolean {
  const servers = getRoleNodes(view, 'server');
  const faulty = view.links.filter(({ cut, rules }) => cut || rules.loss > 0);
  return (
    servers.every(({ status }) => status === 'running') &&
    servers.some(({ id }) => faulty.every(({ from, to }) => from !== id && to !== id))
  );
}

/** Returns the running server that leads the latest term, and whether a majority follows it and can answer it. */
export function findLeader(view: View) {
  const servers = getServers(view);
  const leader = servers.find(({ role, isRunning }) => role === 'leader' && isRunning);
  if (!leader) return null;
  const followers = servers.filter(({ currentTerm }) => currentTerm === leader.currentTerm);
  return { id: leader.id, term: leader.currentTerm, hasMajority: reachesMajority(view, leader, followers) };
}

export const getHighestTerm = (view: View, leaders: readonly Leader[]): number =>
  Math.max(
    ...getRoleNodes(view, 'server').map((node) => getTermAndVote(getNodeDisk<RaftDisk>(node)).currentTerm),
    ...leaders.map(({ value }) => value.term),
  );

/** Whether a request or a vote of this term is on its way. */
export const isVoting = ({ messages }: View, term: number): boolean =>
  messages.some((message) => {
    const { kind, body } = asMessage<RaftMessages>(message);
    return (kind === 'RequestVote' || kind === 'Vote') && body.term === term;
  });

/** Returns the leaderships of servers that crashed while they led, and are still down. */
export const findCrashedLeaders = (view: View, leaders: readonly Leader[]): readonly Leader[] =>
  leaders.filter(({ node, value }) =>
    view.nodes.some(
      (server) =>
        server.id === node &&
        server.status === 'crashed' &&
        getTermAndVote(getNodeDisk<RaftDisk>(server)).currentTerm === value.term,
    ),
  );
