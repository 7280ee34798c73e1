/** The sentences that say why the phones' lists or plans ended as they did. */

import { getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { RunSnapshot } from '#/engine/contracts/spec';
import { formatNamed } from '#/engine/text';
import { explainClientLink, getHomeReplica, wasDownDuring } from './bank-facts';
import { type Cell, getLatestVersion } from './cell';
import { formatStamp } from './describe';
import { unionItems } from './edits';
import { explainAbandoned, explainLostDisk, formatClients, getCopies, getOwnerName } from './spec-facts';
import { findPreviousWrite, getCellWrites } from './stored-cells';
import type { ReplicaState } from './types';

/** Says why some copies differ at the end of a run. */
export function explainDivergence(run: RunSnapshot, getName = run.getName): string | null {
  const { view } = run;
  const replicas = getRoleNodes(view, 'replica');
  const stopped = replicas.find(({ status }) => status !== 'running');
  if (stopped)
    return `${formatNamed('Server', getName(stopped.id))} is ${stopped.status === 'paused' ? 'paused' : 'down'}, so it can’t sync.`;
  const isReplica = (node: string) => replicas.some(({ id }) => id === node);
  const cut = view.links.find((link) => link.cut && isReplica(link.from) && isReplica(link.to));
  return cut
    ? `${formatNamed('Server', getName(cut.from))} can’t reach ${getName(cut.to)}.`
    : explainLostDisk(run);
}

/** Names a cut that keeps a running phone's own plan from another running phone. Phones don't relay plans. */
export function explainBlockedUpdate(run: RunSnapshot, initial: string): string | null {
  const { view, getName } = run;
  const phones = getRoleNodes(view, 'replica').filter(({ status }) => status === 'running');
  const getPlans = (phone: string) =>
    getCopies(run, initial)
      .find(({ id }) => id === phone)
      ?.values.join();
  const blocked = view.links.find(({ from, to, cut }) => {
    const [sender, receiver] = [from, to].map((end) => phones.find(({ id }) => id === end));
    if (!cut || !sender || !receiver || getPlans(from) === getPlans(to)) return false;
    return Object.keys(getNodeState<ReplicaState>(sender)?.unacked[to] ?? {}).length > 0;
  });
  return blocked
    ? `${formatNamed('Server', getName(blocked.from))} can’t reach ${getName(blocked.to)}.`
    : null;
}

/** Says what becomes of an update that hasn't arrived, although every phone is running and connected. */
export const explainMissingUpdate = ({ view }: RunSnapshot): string =>
  view.params.resendUs === 0
    ? 'These phones send each update only once.'
    : 'An update hasn’t arrived yet, so its phone keeps sending it.';

/** Explains an edit whose client got no answer. */
export function explainUnanswered(run: RunSnapshot): string | null {
  const [request] = run.shortfall;
  if (!request) return explainAbandoned(run);
  const replica = getHomeReplica(run, request.node);
  // A call stays open forever, so a crash after it was lost on its link isn't the cause.
  const wasCut = run.faults.some(
    ({ kind, nodes, from, to }) =>
      kind === 'cut' &&
      nodes.includes(request.node) &&
      from <= request.startedAt &&
      (to ?? Infinity) > request.startedAt,
  );
  return replica && !wasCut && wasDownDuring(run, replica, request)
    ? `${formatNamed('Server', run.getName(replica))} crashed, and didn’t confirm the change to ${formatClients(run, [request])}.`
    : explainClientLink(run, request);
}

const hasValue = ({ versions }: Cell, value: string) =>
  unionItems(versions.map((version) => version.value)).includes(value);

/** Returns the first write by which a replica replaced an item or plan with a version that lacks it. */
function findOverwrite(run: RunSnapshot, value: string) {
  const writes = getCellWrites(run);
  return writes.find((write) => {
    const previous = findPreviousWrite(run, writes, write);
    return previous && hasValue(previous.value, value) && !hasValue(write.value, value);
  });
}

export function explainLostItem(run: RunSnapshot, item: string): string | null {
  const overwrite = findOverwrite(run, item);
  if (overwrite) {
    const winner = getOwnerName(getLatestVersion(overwrite.value).writer, run);
    return `${winner}’s list won by its timestamp, and it had no ${item}.`;
  }
  return getCellWrites(run).some(({ value }) => hasValue(value, item))
    ? explainLostDisk(run)
    : 'The change got an older timestamp than the list that it changed.';
}

export function explainLostPlan(run: RunSnapshot, plan: string): string | null {
  const overwrite = findOverwrite(run, plan);
  if (!overwrite || run.view.params.merge === 'siblings') return explainLostDisk(run);
  const { writer, value } = getLatestVersion(overwrite.value);
  const ownWrites = getCellWrites(run).filter(({ node }) => node === writer);
  return ownWrites.some((write) => write.event < overwrite.event && hasValue(write.value, plan))
    ? 'One number always picks a winner, so it can’t show a conflict.'
    : `${getOwnerName(writer, run)} hadn’t seen ${plan}, but “${value} ${formatStamp(overwrite.value)}” can’t show that.`;
}
