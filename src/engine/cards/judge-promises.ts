/** The verdict on the design of a brief or a dare, and what it covers. */

import { formatCount, formatList } from '#/engine/text';
import type { Bound } from './apply-move';
import { formatRetries } from './format-design';
import { MAX_EXECUTIONS, MAX_KEYS, type Program } from './program';
import { type DesignReport, searchDesign } from './search/check-design';

/** Plain data, so that a worker can send it. */
export interface DesignVerdict {
  readonly status: DesignReport['verdict'];
  readonly headline: string;
  /** The sentence that must be read with the headline, because it narrows it. */
  readonly caveat: string;
  /** What was tried, for whom, and what it assumes. */
  readonly coverage: readonly string[];
  readonly report: DesignReport;
}

const ASSUMPTIONS = [
  'Databases and queues lose nothing.',
  'Outside services decline nothing, and keep idempotency keys for ever.',
  'Queues deliver in any order.',
  'There are only these users, with one request each.',
  'A step that stays possible happens in the end.',
];

const formatFailureLimit = (failures: number): string =>
  failures === 0 ? 'no failures' : `up to ${formatCount(failures, 'failure')}`;

const formatReach = ({ searchedFailures }: DesignReport): string =>
  searchedFailures < 0
    ? 'There were too many orders of events to try them all.'
    : `Every order of events was tried with ${formatFailureLimit(searchedFailures)}.`;

function formatBound({ maxMessageCopies, maxNumber }: Program, bound: Bound): string {
  switch (bound) {
    case 'keys':
      return `a user gives up after ${MAX_KEYS} keys`;
    case 'executions':
      return `a flow runs at most ${MAX_EXECUTIONS} times at once for one user`;
    case 'copies':
      return `a queue keeps at most ${maxMessageCopies} copies of a message. Retries can queue more, and so can a flow that publishes in a loop`;
    case 'numbers':
      return `numbers stay between -${maxNumber} and ${maxNumber}`;
  }
}

/** Says what a design that holds doesn't prevent. Empty if every user always gets an answer. */
function formatRemainingRisk({ finalAnswers }: DesignReport): string {
  const risks = [
    ...(finalAnswers.includes('error') ? ['an error'] : []),
    ...(finalAnswers.includes('nothing') ? ['no answer'] : []),
  ];
  return risks.length > 0 ? `A user can still be left with ${formatList(risks, 'or')}.` : '';
}

function listCoverage(program: Program, report: DesignReport): string[] {
  return [
    formatReach(report),
    `Kinds of failure: ${formatList([...program.failureKinds]) || 'none'}.`,
    ...program.users.map((user) => `${user.name} sends “${user.asks}”, and ${formatRetries(user)}.`),
    formatRemainingRisk(report),
    ...ASSUMPTIONS,
    ...report.bounds.map((bound) => `The search met a bound: ${formatBound(program, bound)}.`),
  ].filter(Boolean);
}

function formatHeadline({ design }: Program, { verdict }: DesignReport): string {
  switch (verdict) {
    case 'breaks':
      return '1 promise breaks.';
    case 'too large':
      return 'The search didn’t finish.';
    case 'holds':
      return design.promises.length > 1 ? 'The promises hold.' : 'The promise holds.';
  }
}

function formatScope({ users }: Program, { maxFailures }: DesignReport): string {
  const who = users.length > 0 ? `${formatCount(users.length, 'user')} and ` : '';
  return `Checked with ${who}${formatFailureLimit(maxFailures)}.`;
}

/** Searches for an attack on a design's promises, and words the result. It works in slices, as `searchDesign` does. */
export function* judgePromises(program: Program): Generator<number, DesignVerdict> {
  const report = yield* searchDesign(program);
  return {
    status: report.verdict,
    headline: formatHeadline(program, report),
    caveat: report.verdict === 'holds' ? formatScope(program, report) : formatReach(report),
    coverage: listCoverage(program, report),
    report,
  };
}
