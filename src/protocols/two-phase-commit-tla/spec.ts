/** The spec of one transaction: all resource managers commit, or all abort. */

import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects } from '#/engine/contracts/spec';
import { formatCount } from '#/engine/text';
import type { CommitDisk, CommitParams } from './types';

interface Counts {
  readonly total: number;
  readonly prepared: number;
  readonly undecided: number;
  readonly decision: 'commit' | 'abort' | undefined;
}

const formatShare = (count: number, total: number) => `${count} of ${total} ${count === 1 ? 'is' : 'are'}`;

const describeUndecided = ({ total, prepared, undecided, decision }: Counts) =>
  decision
    ? `The manager decided to ${decision}. ${formatShare(undecided, total)} still undecided.`
    : `${formatShare(prepared, total)} prepared. The manager has not decided.`;

const describeOutcome = ({ total, committed }: { readonly total: number; readonly committed: number }) =>
  `${formatCount(total, 'resource manager')} ${committed > 0 ? 'committed' : 'aborted'}.`;

export const transactionSpec = defineSpec({
  requests: { noun: ['transaction', 'transactions'] },
  measure(run) {
    const { resourceManagers, abortCount } = getRunParams<CommitParams>(run.view);
    const ids = getRoleNodes(run.view, 'resource')
      .slice(0, resourceManagers)
      .map(({ id }) => id);
    const writes = getEffects<CommitDisk['state']>(run, 'state');
    const getWrites = (state: string) =>
      writes.filter(({ node, value }) => value === state && ids.includes(node));
    const latestStates = ids.map((id) => writes.findLast(({ node }) => node === id)?.value);
    const count = (state: string) => latestStates.filter((other) => other === state).length;
    const managerWrites = writes.filter(({ node }) => !ids.includes(node));
    const managerState = managerWrites.at(-1)?.value;
    const undecidedIds: readonly string[] = ids.filter(
      (_, i) => latestStates[i] !== 'committed' && latestStates[i] !== 'aborted',
    );
    const votes = writes.filter(({ node }) => undecidedIds.includes(node));
    const erasedCommits = getWrites('committed').filter(({ node, at }) =>
      run.outages.some((outage) => outage.node === node && outage.isDiskLost && (outage.to ?? at + 1) > at),
    );
    return {
      total: ids.length,
      prepared: count('prepared'),
      committed: count('committed'),
      aborted: count('aborted'),
      undecided: ids.length - count('committed') - count('aborted'),
      decision: managerState && (managerState === 'committed' ? ('commit' as const) : ('abort' as const)),
      committers: getWrites('committed').map(({ node }) => run.getName(node)),
      aborters: getWrites('aborted').map(({ node }) => run.getName(node)),
      decisions: [...getWrites('committed'), ...getWrites('aborted')],
      /** The votes that await a decision, or else the decision that reached no voter. */
      pending: votes.length > 0 ? votes : managerWrites,
      erasedCommits,
      erasedCommitter: erasedCommits[0] && run.getName(erasedCommits[0].node),
      isRefused: abortCount > 0,
    };
  },
  safety: {
    consistent: {
      findViolation({ committers, aborters: [aborter], decisions }) {
        if (!aborter || committers.length === 0) return null;
        const committer = committers.find((name) => name !== aborter);
        const text = committer
          ? `The transaction committed on ${committer}, but aborted on ${aborter}.`
          : `The transaction both committed and aborted on ${aborter}.`;
        return { text, involved: decisions };
      },
      isExercised: ({ committed, aborted }) => committed + aborted > 0,
    },
    'a commit is kept': {
      findViolation: ({ erasedCommitter, erasedCommits }) =>
        erasedCommitter
          ? {
              text: `The transaction committed on ${erasedCommitter}, which then lost it.`,
              involved: erasedCommits,
            }
          : null,
      isExercised: ({ committers }) => committers.length > 0,
    },
  },
  liveness: {
    'everybody decides': {
      harm: 'stuck',
      findViolation(facts, isPermanent) {
        if (facts.undecided === 0) return null;
        const text = isPermanent
          ? `${formatCount(facts.undecided, 'resource manager')} will never learn the decision.`
          : describeUndecided(facts);
        return { text, involved: facts.pending };
      },
    },
    // Aborting after a refusal is the correct outcome. Every other abort comes from a timer.
    'the transaction commits unless it is refused': {
      findViolation: ({ aborted, isRefused, decisions }) =>
        aborted > 0 && !isRefused
          ? { text: 'The transaction was aborted because of a timeout.', involved: decisions }
          : null,
    },
  },
  describeProgress: (facts) => (facts.undecided > 0 ? describeUndecided(facts) : describeOutcome(facts)),
  describeSuccess: (facts) => describeOutcome(facts),
});
