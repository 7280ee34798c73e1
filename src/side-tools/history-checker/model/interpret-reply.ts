/** Decides what a reply means for the checkers, in every format, and reports the assumptions that this took. */

import type { HistoryOperation } from '#/engine/checkers';
import type { Json } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { classifyError } from './classify-error';
import { LOCK_TYPES, QUERY_TYPES, READ_ONLY_TYPES } from './operation-types';
import type { ParseOptions, ParseRemark } from './parse-options';
import type { Call } from './read-call';
import type { Assumption } from './settle-assumptions';

/** A reply that has more than one meaning. */
type Ambiguity = 'nil' | 'missing-key' | 'no-answer' | CasFailure;

const casFailures = ['mismatch-error', 'no-error', 'unrecognized-error'] as const;
type CasFailure = (typeof casFailures)[number];

export interface ReplyPolicy extends Pick<ParseOptions, 'nil' | 'cas' | 'failures'> {
  /** True for a Jepsen log, where a compare-and-set that fails without an error found another value. */
  readonly isLog?: boolean;
  /** The operation types of the history. */
  readonly types: ReadonlySet<string>;
}

interface Meaning {
  readonly fields: Pick<HistoryOperation, 'type' | 'value' | 'result' | 'outcome'>;
  readonly ambiguity?: Ambiguity;
}

const isMismatch = (failure: CasFailure, { cas, isLog }: ReplyPolicy): boolean =>
  cas === undefined
    ? failure === 'mismatch-error' || (failure === 'no-error' && isLog === true)
    : cas === 'answered';

const withValue = (value: Json | undefined) => (value === undefined ? {} : { value });

function interpretFailure(
  type: string,
  argument: Json | undefined,
  { error, isRefused }: Call,
  policy: ReplyPolicy,
): Meaning {
  const kind = error === undefined ? null : classifyError(error);
  const failed = { type, ...(QUERY_TYPES.has(type) ? {} : withValue(argument)), outcome: 'failed' } as const;
  const foundNothing = { type, value: null, outcome: 'ok' } as const;
  const isRemoval = type === 'dequeue' || type === 'pop';
  const canFindNothing = policy.nil !== 'unknown';
  if (isRemoval && canFindNothing && (kind === 'empty' || kind === 'missing-key'))
    return { fields: foundNothing };
  const isRead = type === 'read' || type === 'get';
  if (kind === 'missing-key' && canFindNothing && (isRead || (type === 'cas' && policy.cas !== 'nothing'))) {
    // Before the first add, a counter holds 0, and a set is empty. Which of them it is isn't known yet.
    if (policy.types.has('add')) return { fields: failed };
    return { fields: { ...foundNothing, type: isRead ? type : 'read' }, ambiguity: 'missing-key' };
  }
  if ((kind === null || kind === 'other' || kind === 'empty') && (isRemoval || (isRead && isRefused)))
    return policy.failures === 'empty'
      ? { fields: foundNothing }
      : { fields: failed, ambiguity: 'no-answer' };
  const isOutage = kind === 'timeout' || kind === 'unavailable';
  if (type === 'acquire' && isRefused && !isOutage) return { fields: { ...failed, result: false } };
  if (type !== 'cas' || isOutage) return { fields: failed };
  const withError = kind === 'mismatch' ? 'mismatch-error' : 'unrecognized-error';
  const ambiguity = kind === null ? 'no-error' : withError;
  return {
    fields: isMismatch(ambiguity, policy) ? { ...failed, outcome: 'ok', result: false } : failed,
    ambiguity,
  };
}

/** @param reply Null if the operation never completed. */
export function interpretReply(
  type: string,
  argument: Json | undefined,
  reply: Call | null,
  policy: ReplyPolicy,
): Meaning {
  if (!reply || reply.type === 'info')
    return { fields: { type, ...(QUERY_TYPES.has(type) ? {} : withValue(argument)), outcome: 'unknown' } };
  if (reply.type === 'fail') return interpretFailure(type, argument, reply, policy);
  if (type === 'cas')
    return { fields: { type, ...withValue(argument), result: !reply.isRefused, outcome: 'ok' } };
  const value = QUERY_TYPES.has(type) || type === 'txn' ? reply.value : argument;
  if (READ_ONLY_TYPES.has(type) && value === null && policy.nil === 'unknown')
    return { fields: { type, outcome: 'unknown' }, ambiguity: 'nil' };
  return { fields: { type, ...withValue(value), outcome: 'ok' } };
}

const CAS_FAILURE_LABELS: Readonly<Record<CasFailure, string>> = {
  'mismatch-error': 'with an error that says the value did not match',
  'no-error': 'without a reason',
  'unrecognized-error': 'with an error that the checker does not recognize',
};

const CAS_ANSWERED = {
  label: 'Take them to have found another value',
  options: { cas: 'answered' },
} as const;
const CAS_NOTHING = { label: 'Pass them over', options: { cas: 'nothing' } } as const;
const NIL_EMPTY = { label: 'Take them to have found nothing', options: { nil: 'empty' } } as const;
const NIL_UNKNOWN = { label: 'Leave out reads that found nothing', options: { nil: 'unknown' } } as const;

/** An operation, and where the text has it. */
export interface InterpretedOperation {
  readonly operation: HistoryOperation;
  readonly ambiguity?: Ambiguity | undefined;
  readonly getOffset: () => number;
}

/** Says how ambiguous replies were read, and which operations the check leaves out. */
export function describeReplies(interpreted: readonly InterpretedOperation[], policy: ReplyPolicy) {
  const remarks: ParseRemark[] = [];
  const assumptions: Assumption[] = [];
  const select = (kind: Ambiguity) => interpreted.filter(({ ambiguity }) => ambiguity === kind);
  const warn = (text: string, choice?: ParseRemark['choice']) =>
    remarks.push({ text, ...(choice && { choice }), isWarning: true });

  const nilCount = select('nil').length;
  if (nilCount > 0)
    warn(
      `${formatCount(nilCount, 'read')} came back with nil, and ${nilCount === 1 ? 'was' : 'were'} passed over. If nil means that nothing was there, the verdict may be another.`,
      NIL_EMPTY,
    );
  const missingKeyCount = select('missing-key').length;
  if (missingKeyCount > 0)
    warn(
      `${formatCount(missingKeyCount, 'operation')} failed because the key did not exist. That is an answer, so it is checked as a read that found nothing.`,
      NIL_UNKNOWN,
    );
  const [unanswered] = select('no-answer');
  if (unanswered && policy.failures === undefined) {
    assumptions.push({
      question: `This ${unanswered.operation.type} by ${unanswered.operation.process} failed without a reason that the checker knows. Did operations like it find nothing, or get no answer?`,
      getOffset: unanswered.getOffset,
      stricter: { label: 'They found nothing', options: { failures: 'empty' } },
      assumed: { label: 'They got no answer', options: { failures: 'nothing' } },
    });
  }
  for (const failure of casFailures) {
    const failures = select(failure);
    const [first] = failures;
    if (!first) continue;
    const prefix = `${formatCount(failures.length, 'compare-and-set')} failed ${CAS_FAILURE_LABELS[failure]}`;
    const verb = failures.length === 1 ? 'was' : 'were';
    if (isMismatch(failure, policy)) {
      warn(
        `${prefix}, and ${verb} taken to have found another value. If there was another reason, the verdict may be another.`,
        CAS_NOTHING,
      );
      continue;
    }
    warn(
      `${prefix}, and ${verb} passed over. If another value was found, the verdict may be another.`,
      CAS_ANSWERED,
    );
    const question = `${prefix}, such as this one by ${first.operation.process}. Did they find another value, or never run?`;
    if (policy.cas === undefined)
      assumptions.push({
        question,
        getOffset: first.getOffset,
        stricter: CAS_ANSWERED,
        assumed: CAS_NOTHING,
      });
  }
  const lock = interpreted.find(({ operation }) => LOCK_TYPES.has(operation.type));
  if (lock) {
    assumptions.push({
      question:
        'A process releases a lock that it doesn’t hold, or is refused a lock that is free. Does your lock allow that?',
      getOffset: lock.getOffset,
      stricter: { label: 'Check who holds the lock', options: { lock: 'strict' } },
      assumed: { label: 'Allow both', options: { lock: 'loose' } },
    });
  }

  const leftOut = interpreted.flatMap(({ operation, ambiguity }) =>
    operation.outcome === 'ok' || (ambiguity && ambiguity !== 'no-answer') ? [] : operation,
  );
  const readCount = leftOut.filter(({ type }) => READ_ONLY_TYPES.has(type)).length;
  const updateCount = leftOut.filter(
    ({ type, outcome }) => outcome === 'failed' && !READ_ONLY_TYPES.has(type),
  ).length;
  // Reads get a warning, because their error may have been an answer.
  if (readCount > 0)
    warn(`The check leaves out ${formatCount(readCount, 'read')} that failed or never returned.`);
  if (updateCount > 0)
    remarks.push({
      text: `The check leaves out ${formatCount(updateCount, 'operation')} that failed and so had no effect.`,
    });
  return { remarks, assumptions };
}
