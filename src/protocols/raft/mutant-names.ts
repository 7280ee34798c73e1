/** The names of Raft's mutants. Their descriptions are in `./mutants`, which lesson pages do not load. */

import type { RaftContext } from './types';

/** The values of the `mutant` parameter. `none` is correct Raft. */
export const mutantNames = [
  'none',
  'forgets-vote',
  'clears-vote-on-following',
  'counts-old-terms',
  'votes-for-any-log',
  'counts-reachable',
  'does-not-step-down',
  'accepts-old-leaders',
  'replies-before-persisting',
  'truncates-on-every-append',
  'counts-votes-twice',
  'counts-late-votes',
  'never-clears-vote',
  'commits-unmatched-entries',
  'reads-without-quorum',
  'skips-the-no-op',
  'reapplies-retries',
  'lease-without-margin',
  'lease-starts-at-reply',
  'reconfigures-before-commit',
] as const;

export type MutantName = Exclude<(typeof mutantNames)[number], 'none'>;

export const hasMutation = (ctx: RaftContext, name: MutantName): boolean => ctx.params.mutant === name;
