/** Facts and sentences that the register specs share. */

import { getRoleNodes } from '#/engine/contracts/selectors';
import type { RunSnapshot, Subject, Violation } from '#/engine/contracts/spec';
import type { Json, RequestRecord } from '#/engine/sim';
import { capitalize, formatList, formatNamed } from '#/engine/text';
import { createCell } from './cell';
import { getCells } from './stored-cells';
import type { ReplicaRecord } from './types';

const MAX_SENTENCE_LENGTH = 60;

/** Returns the first candidate that is short enough for the result line. */
export const findFitting = (...candidates: readonly (string | false | null | undefined)[]): string | null =>
  candidates.find((text) => text && text.length <= MAX_SENTENCE_LENGTH) || null;

/** Returns null without a sentence. */
export const toViolation = (
  text: string | false | null | undefined,
  involved: readonly Subject[],
): Violation | null => (text ? { text, involved } : null);

export const isAnswered = ({ outcome }: Pick<RequestRecord, 'outcome'>): boolean => outcome === 'ok';

/** Names the clients of some requests: "Alice and Bob". */
export const formatClients = (run: RunSnapshot, requests: readonly Pick<RequestRecord, 'node'>[]): string =>
  formatList([...new Set(requests.map(({ node }) => capitalize(run.getName(node))))]);

export const explainAbandoned = (run: RunSnapshot): string | null =>
  run.abandoned.length > 0 ? `${formatClients(run, run.abandoned)} crashed, and got no answer.` : null;

function describeFailure({ id, observation }: RequestRecord): string {
  if (id === null) return 'never sent a request';
  if (observation?.as === 'error') return 'got an error';
  return observation?.as === 'timeout' ? 'timed out' : 'got no answer';
}

/**
 * Says what happened to the requests that the system failed: "Alice timed out. Bob got an error." Returns null if
 * there are none, or if one of their clients made several requests, which would be ambiguous.
 */
export function describeFailures(run: RunSnapshot): string | null {
  const failed = run.shortfall;
  const isOnlyRequest = (request: RequestRecord) =>
    run.requests.every((other) => other === request || other.node !== request.node);
  if (failed.length === 0 || !failed.every(isOnlyRequest)) return null;
  return [...new Set(failed.map(describeFailure))]
    .map((failure) => {
      const requests = failed.filter((request) => describeFailure(request) === failure);
      return `${formatClients(run, requests)} ${failure}.`;
    })
    .join(' ');
}

/** Returns the values on each replica's disk now. A replica has several if it keeps siblings. */
export const getCopies = ({ view, getName }: RunSnapshot, initial: Json) =>
  getRoleNodes(view, 'replica').map((node) => ({
    id: node.id,
    name: getName(node.id),
    values: (getCells(node)[''] ?? createCell(initial)).versions.map(({ value }) => value),
  }));

type NamedView = Pick<RunSnapshot, 'view' | 'getName'>;

/** Returns the client that uses a replica, as a person uses their phone. */
export const getOwner = (replica: string, { view }: NamedView) =>
  getRoleNodes(view, 'client').find(({ id }) =>
    view.links.some(({ from, to }) => from === id && to === replica),
  );

/** Names a replica after its owner, if it has one. */
export const getOwnerName = (replica: string, run: NamedView): string =>
  run.getName(getOwner(replica, run)?.id ?? replica);

/** Returns the result of each update that a replica has executed, by call ID, in order of execution. */
export function getExecutedCalls({ effects }: RunSnapshot): ReadonlyMap<string, Json> {
  const results = new Map<string, Json>();
  for (const { name, value } of effects) {
    if (name !== 'register') continue;
    for (const [client, { serial, answer }] of Object.entries((value as ReplicaRecord).served))
      if (answer !== undefined) results.set(`${client}/${serial}`, answer);
  }
  return results;
}

/** Names a replica that has lost its disk: this one, or else any. */
export function explainLostDisk({ outages, view, getName }: RunSnapshot, replica?: string): string | null {
  const wiped = getRoleNodes(view, 'replica').find(
    ({ id }) => id === (replica ?? id) && outages.some(({ node, isDiskLost }) => node === id && isDiskLost),
  );
  return wiped
    ? `${formatNamed('Server', getName(wiped.id))} lost its disk, and all that it had stored.`
    : null;
}
