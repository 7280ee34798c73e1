/** Which of the mistakes in `mutants` is in force. What they are about stands there, where only searches fetch it. */

import type { Context } from '#/sim';

/** The words that the parameter `mutant` may take; the real Raft first. */
export const mutantNames = [
  'none',
  'forgets-vote',
  'clears-vote-on-following',
  'counts-old-terms',
  'votes-for-any-log',
  'counts-reachable',
  'does-not-step-down',
  'accepts-old-leaders',
  'answers-before-storing',
  'cuts-on-every-append',
  'counts-votes-twice',
  'counts-late-votes',
  'keeps-its-vote',
  'commits-what-does-not-fit',
  'reads-without-asking',
  'skips-the-no-op',
  'runs-retries-again',
  'lease-without-margin',
  'lease-from-the-answer',
  'changes-members-at-once',
] as const;

export type MutantName = Exclude<(typeof mutantNames)[number], 'none'>;

export const misled = (ctx: Context, name: MutantName): boolean => ctx.params.mutant === name;
