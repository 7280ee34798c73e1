/** Says why the store kept the write that it did, from the timestamps and the clocks that gave them. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import type { Effect, RequestRecord } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import type { ReplicaState } from './replica';
import type { Stamp, StoreParams } from './types';

/** Returns a write's stamp. A duplicated write may have several, and then none is returned. */
export function findStamp(run: RunSnapshot, call: unknown): Effect<Stamp> | undefined {
  const stamps = getEffects<Stamp>(run, 'stamp').filter(({ value }) => value.call === call);
  return stamps.length === 1 ? stamps[0] : undefined;
}

/** Explains how clocks ordered two writes' timestamps, given the IDs of the older and the newer call. */
export function explainOrder(
  run: RunSnapshot,
  olderCall: unknown,
  newerCall: unknown,
  isLost: boolean,
  noun: string,
): string | null {
  const { timestamps, commitWaitUs } = getRunParams<StoreParams>(run.view);
  const [older, newer] = [findStamp(run, olderCall), findStamp(run, newerCall)];
  if (!older || !newer || newer.at < older.at || timestamps === 'counter') return null;
  const name = run.getName(newer.node);
  if (timestamps === 'oracle')
    return isLost ? null : 'Both timestamps came from one clock: the timestamp server’s.';
  if (older.node === newer.node)
    return isLost
      ? `${noun} ${name}’s clock went back between the writes.`
      : `Both timestamps came from one clock: ${name}’s.`;
  const skewUs = older.value.wall - older.at - (newer.value.wall - newer.at);
  const clocks = `The clocks were ${formatDuration(skewUs)} apart`;
  const [gap, wait] = [formatDuration(newer.at - older.at), formatDuration(commitWaitUs)];
  if (isLost && timestamps === 'hybrid')
    return `${noun} ${name} hadn’t heard of the first timestamp, so it used its own clock.`;
  if (isLost)
    return commitWaitUs > 0
      ? `${clocks}, and the wait was only ${wait}.`
      : `${clocks}, but the writes only ${gap} apart.`;
  if (newer.value.timestamp.l > newer.value.wall)
    return `${noun} ${name} had heard of a later timestamp, and counted on from it.`;
  if (skewUs === 0) return 'The two clocks agreed.';
  if (skewUs < 0) return 'The newer write got its timestamp from the clock that was ahead.';
  if (commitWaitUs >= skewUs) return `${clocks}, and the wait of ${wait} covered that.`;
  if (commitWaitUs === 0 && newer.value.wall === older.value.wall)
    return 'The timestamps were equal. It was luck that the newer write won the tie.';
  return commitWaitUs > 0
    ? `${clocks}, more than the wait, so the right order was luck.`
    : `${clocks}, but the writes were ${gap} apart.`;
}

/** Explains why a client has heard no “done”. */
export function explainSilence(
  run: RunSnapshot,
  request: RequestRecord,
  wasSaved: boolean,
  noun: string,
): string | null {
  const { id, node: client } = request;
  if (id === null) return null;
  if (getEffects(run, 'reject').some(({ value }) => value === id))
    return 'The write was based on an old version.';
  const stamp = getEffects<Stamp>(run, 'stamp').find(({ value }) => value.call === id);
  const servers = stamp
    ? [stamp.node]
    : run.view.links.flatMap(({ from, to }) => (from === client ? to : []));
  // The earliest fault lost the message, even if a more severe one followed.
  const faults = servers.flatMap(
    (server) =>
      run.faults.find(
        (fault) =>
          fault.kind !== 'delay' &&
          fault.nodes.includes(server) &&
          findFault({ faults: [fault] }, [client, server], request),
      ) ?? [],
  );
  // With faults on the way to several servers, the history doesn't say which server was asked.
  const cause = faults[0] && faults.length === 1 ? formatFault(run, faults[0]) : null;
  if (wasSaved) return cause ? `The “done” didn’t arrive: ${cause}.` : 'No “done” came back in time.';
  const asking = getRoleNodes(run.view, 'replica').find(
    (node) => getNodeState<ReplicaState>(node)?.awaitingTimestamp?.[id],
  );
  if (asking) return `${noun} ${run.getName(asking.id)} can’t save without a timestamp, and it got none.`;
  if (!stamp && cause) return `The write is sent only once, and ${cause}.`;
  if (!stamp)
    return run.view.params.timestamps === 'oracle' ? null : 'The write never reached a running server.';
  const hasCrashed = run.outages.some(({ node, from }) => node === stamp.node && from >= stamp.at);
  const server = run.getName(stamp.node);
  if (hasCrashed) return `${noun} ${server} crashed before it stored the write.`;
  // A server that has had the time to store a write, and hasn't, has discarded it.
  return findFault(run, [stamp.node], request) || run.view.params.timestamps === 'oracle'
    ? null
    : `${noun} ${server} discarded it for its older timestamp, and no “done” came back.`;
}
