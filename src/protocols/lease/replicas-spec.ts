/** The spec of the last table on replicas: at most one guest gets it, whichever servers lead. */

import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import type { RequestRecord } from '#/engine/sim';
import { formatList } from '#/engine/text';
import type { ReplicaState } from './replica';
import type { LeaseDisk } from './types';

/** Says why a guest got no answer, from the state of the guest's server. */
function explainSilence(run: RunSnapshot, request: RequestRecord): string | null {
  const { view, outages, getName } = run;
  const { home } = getNodeDisk<LeaseDisk>(view.nodes.find(({ id }) => id === request.node));
  // A guest whose disk was wiped no longer knows a server.
  if (home === undefined) return null;
  const name = getName(home);
  const wasDown = (id: string | undefined) =>
    outages.some(
      ({ node, from, to }) =>
        node === id && from <= (request.endedAt ?? from) && (to ?? Infinity) > request.startedAt,
    );
  if (wasDown(home)) return `${request.value} can only ask ${name}, which was down.`;
  const server = view.nodes.find(({ id }) => id === home);
  if (getNodeState<ReplicaState>(server)?.copies[String(request.id)]?.length === 0)
    return `${name} couldn’t get ${request.value}’s booking stored by a majority.`;
  if (view.links.some(({ from, to, cut }) => cut && from === request.node && to === home))
    return `${request.value} is cut off from ${name}.`;
  const wasLeader = getEffects<boolean>(run, 'leads').some(
    ({ node, value, at }) => node === home && value && at <= (request.endedAt ?? at),
  );
  return wasLeader
    ? `No answer from ${name} reached ${request.value} in time.`
    : `${name} wasn’t the leader, and no leader’s answer came through in time.`;
}

export const replicasSpec = defineSpec({
  requests: { noun: ['guest', 'guests'], validRefusals: ['no table left'] },
  effect: 'confirmed',
  // Heartbeats decide who leads, also while no guest waits.
  dependsOnRoutineTimers: () => true,
  measure(run) {
    const confirmations = getEffects<string>(run, 'confirmed');
    const guests = [...new Set(confirmations.map(({ value }) => value))];
    const replicas = getRoleNodes(run.view, 'replica');
    const [silent] = run.shortfall;
    const refused = run.requests.find(({ outcome }) => outcome === 'failed');
    return {
      run,
      confirmations,
      silent,
      refused: refused?.value,
      bookings: guests.length,
      guests,
      /** Every confirmation, with the request of its guest. */
      booked: [...confirmations, ...run.requests.filter(({ value }) => guests.includes(String(value)))],
      shortfall: run.shortfall,
      leaders: replicas
        .filter((node) => getNodeState<ReplicaState>(node)?.role === 'leader')
        .map(({ id }) => run.getName(id)),
      hasLostDisk: run.outages.some(
        ({ node, isDiskLost }) => isDiskLost && replicas.some(({ id }) => id === node),
      ),
    };
  },
  safety: {
    'the table is booked at most once': {
      findViolation: ({ guests, booked }) =>
        guests.length > 1
          ? { text: `The last table is booked for ${formatList(guests)}.`, involved: booked }
          : null,
      isExercised: ({ bookings }) => bookings > 0,
    },
  },
  liveness: {
    'every guest gets an answer': {
      coversRequests: true,
      findViolation({ shortfall, guests }) {
        if (shortfall.length === 0) return null;
        const names = formatList([...new Set(shortfall.map(({ value }) => String(value)))]);
        const table = guests.length === 1 ? ` The table is booked once, for ${guests[0]}.` : '';
        return { text: `${names} got no answer.${shortfall.length === 1 ? table : ''}`, involved: shortfall };
      },
    },
  },
  describeProgress({ leaders, guests: [guest] }) {
    const table = guest ? `${guest} has the table.` : 'The table is free.';
    if (leaders.length > 1) return `${formatList(leaders)} act as leaders. ${table}`;
    return `${leaders[0] ?? 'No server'} leads. ${table}`;
  },
  describeSuccess: ({ guests: [guest] }) => (guest ? `The table is booked once, for ${guest}.` : null),
  explain({ run, guests, confirmations, silent, refused, hasLostDisk }) {
    if (guests.length > 1) {
      if (hasLostDisk) return 'A server lost its disk, and its copy of the table with it.';
      const servers = [...new Set(confirmations.map(({ node }) => run.getName(node)))];
      return `${formatList(servers)} each acted as leader, with a copy that said “free”.`;
    }
    if (!silent) return refused ? `It was already taken when ${refused}’s request reached the leader.` : null;
    return explainSilence(run, silent);
  },
  findBrokenAssumption: ({ hasLostDisk }) =>
    hasLostDisk ? 'A majority only helps if servers keep what they have stored.' : null,
});
