/** The general sentences of a result, which are built from facts that every run has. */

import type { Harm, RequestCounts, RunSnapshot, Spec } from '#/engine/contracts';
import type { PendingWork } from '#/engine/runs/run-end';
import { formatCount, formatNumber } from '#/engine/text';

type Noun = Spec['requests']['noun'];

/** Formats "degraded" or "violated: lost". */
export const formatStatus = ({
  status,
  harm,
}: {
  readonly status: string;
  readonly harm: Harm | null;
}): string => (harm ? `${status}: ${harm}` : status);

/** Says that a sentence is about the repaired run, if `judgeWithRepair` has returned that. */
export const prefixRepair = (sentence: string, isRepaired: boolean): string =>
  isRepaired ? `Once the faults end: ${sentence}` : sentence;

export function formatProgress({ total, answered }: RequestCounts, [one, many]: Noun): string {
  if (total === 0) return `No ${many} yet.`;
  if (total === 1) return `The ${one} ${answered === 1 ? 'was answered' : 'has not succeeded so far'}.`;
  return `${formatNumber(answered)} of ${formatNumber(total)} ${many} answered so far.`;
}

export function formatSuccess({ answered, abandoned, inProgress }: RequestCounts, [one, many]: Noun): string {
  if (answered === 0) return 'Every property holds.';
  if (inProgress > 0) return `${formatCount(answered, `${one} was`, `${many} were`)} answered. None failed.`;
  if (abandoned > 0) return `${formatCount(answered, `${one} was`, `${many} were`)} answered.`;
  if (answered === 1) return `The ${one} was answered.`;
  return `${answered === 2 ? 'Both' : `All ${formatNumber(answered)}`} ${many} were answered.`;
}

/** Says how many requests failed or got no answer. Returns null if none did. */
export function formatShortfall(
  { counts, operations, shortfall, unstarted }: RunSnapshot,
  [one, many]: Noun,
  describe?: Spec['requests']['describe'],
): string | null {
  const { failed } = counts;
  const [total, unanswered] = [counts.total + unstarted, counts.unanswered + unstarted];
  if (failed + unanswered === 0) return null;
  const hasLateReply = operations.some(({ outcome, late }) => outcome !== 'ok' && late.length > 0);
  const silence = hasLateReply ? 'got no answer in time' : 'got no answer';
  const [count, outcome] = unanswered > 0 ? [unanswered, silence] : [failed, 'ended in an error'];
  if (total === 1) return `The ${one} ${outcome}.`;
  // The rest of the total reads as answered, which abandoned requests were not.
  if (unanswered > 0 && failed > 0)
    return `Of ${formatNumber(total - counts.abandoned)} ${many}, ${formatNumber(unanswered)} got no answer and ${formatNumber(failed)} an error.`;
  const whose = describe && unstarted === 0 ? `: ${describe(shortfall)}` : '';
  return `${formatNumber(count)} of ${formatNumber(total)} ${many} ${outcome}${whose}.`;
}

/** Puts a node's name in quotes if it is a phrase, such as “On a train”. */
export const quoteName = (name: string): string => (name.split(' ').length > 2 ? `“${name}”` : name);

/** Says how many messages are late rather than lost. Returns null for none, and for traffic that never stops. */
export function formatInFlight({ view }: RunSnapshot, { messages }: PendingWork, spec: Spec): string | null {
  const count = messages.filter(({ status }) => status === 'in flight').length;
  const isDelayed = view.links.some(({ rules }) => rules.delayUs > 0);
  if (count === 0 || !isDelayed || spec.requests.getDeadlineUs) return null;
  return `The run stops here, with ${formatCount(count, 'message')} still on the way.`;
}
