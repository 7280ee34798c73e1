/** Builds a history from Jepsen-style events, whichever file format they came from. */

import { inferEventKeys } from './infer-keys';
import { resolveInitialValues } from './initial-values';
import { describeReplies } from './interpret-reply';
import { findImpossibleRead } from './observed-values';
import { READ_ONLY_TYPES } from './operation-types';
import { addInvocations, hasOnlyCompletions, type OperationEvent, pairEvents } from './pair-events';
import { ParseError } from './parse-error';
import type { ParseOptions, ParseRemark } from './parse-options';
import { type Assumption, type Reading, settleAssumptions } from './settle-assumptions';
import { findUnsupportedWorkload } from './unsupported-workloads';
import { type Declarations, type ParsedHistory, validateHistory } from './validate-history';

export interface EventList {
  /** In the order of the text. */
  readonly events: readonly OperationEvent[];
  /** The recorded time of each event, if the file has times. */
  readonly times: readonly number[] | null;
  /** The recorded index of each event, if the file has indices. A log's are its line numbers. */
  readonly indices: readonly number[] | null;
  readonly isLog?: boolean;
  readonly remarks: readonly ParseRemark[];
}

/**
 * Pairs the events into operations and validates the result.
 * @throws {ParseError}
 */
export function historyFromEvents(
  list: EventList,
  declared: Declarations,
  options: ParseOptions,
): ParsedHistory {
  const { events } = list;
  if (events.length === 0)
    throw new ParseError(0, 'No client does anything in it, so there is nothing to check.');
  const read = (chosen: ParseOptions) => readEvents(list, declared, chosen);
  const unsupported = declared.object ? null : findUnsupportedWorkload(events, options);
  if (!unsupported) return settleAssumptions(read, options);
  if (!unsupported.details.choices) throw unsupported;

  // Counter and set workloads are usually only eventually consistent, so they are reported as unsupported.
  // The exception is a history with a read that even eventual consistency forbids: return it, so that the
  // violation is reported.
  let parsed: ParsedHistory;
  try {
    ({ parsed } = read(options));
  } catch (error) {
    throw error instanceof ParseError ? unsupported : error;
  }
  if (findImpossibleRead(resolveInitialValues(parsed.history, parsed.object), parsed.object) >= 0)
    return parsed;
  // Classify the workload again without its keys: a counter's [key, value] pairs would be mistaken for a
  // set's contents.
  throw findUnsupportedWorkload(inferEventKeys(events, options).events, options) ?? unsupported;
}

/** Sorts the events by their index, or else by their time. */
function sortEvents({ events, times, indices }: EventList, { order }: ParseOptions) {
  const field = (order === 'time' && times) || !indices ? 'time' : 'index';
  const ranks = field === 'time' ? times : indices;
  const positions = [...events.keys()];
  if (ranks) positions.sort((x, y) => (ranks[x] as number) - (ranks[y] as number));
  const isMoved = positions.some((position, i) => position !== i);
  const early =
    times &&
    positions.find(
      (position, i) => i > 0 && (times[position] as number) < (times[positions[i - 1] as number] as number),
    );
  const text = `The events of this file were not in order, and were put in the order of their ${field}.`;
  const assumption: Assumption = {
    question:
      'The time of this event is before that of the event that it follows. Which is right, the times or the order?',
    getOffset: () => events[early ?? 0]?.offset ?? 0,
    stricter: { label: 'Trust the times', options: { order: 'time' } },
    assumed: { label: 'Trust the order', options: { order: 'index' } },
  };
  return {
    events: isMoved
      ? positions.map((position, i) => ({ ...(events[position] as OperationEvent), time: i + 1 }))
      : events,
    remarks: isMoved ? [{ text }] : [],
    assumptions: typeof early === 'number' ? [assumption] : [],
  };
}

const ONLY_COMPLETIONS_REMARK: ParseRemark = {
  text: 'This file records only completions. Each operation may have started at any time after the previous one of its process.',
  isWarning: true,
};

const createOverlapAssumption = (offset: number): Assumption => ({
  question:
    'The operations have no start and end, so the file doesn’t say which of them overlap. Add both times, or choose.',
  getOffset: () => offset,
  stricter: { label: 'Each ended before the next started', options: { overlap: 'none' } },
  assumed: { label: 'Those of different processes may overlap', options: { overlap: 'any' } },
});

function readEvents(list: EventList, declared: Declarations, options: ParseOptions): Reading {
  const sorted = sortEvents(list, options);
  const {
    events,
    remarks: keyRemarks,
    assumptions: keyAssumptions = [],
  } = inferEventKeys(sorted.events, options);
  const policy = { ...options, isLog: list.isLog ?? false, types: new Set(events.map(({ f }) => f)) };
  const needsInvocations = hasOnlyCompletions(events);
  const mayOverlap = needsInvocations && options.overlap !== 'none';
  const interpreted = pairEvents(needsInvocations ? addInvocations(events, mayOverlap) : events, policy);
  const replies = describeReplies(interpreted, policy);
  const kept = interpreted.filter(
    ({ operation }) => operation.outcome === 'ok' || !READ_ONLY_TYPES.has(operation.type),
  );
  const parsed = validateHistory(
    kept.map(({ operation }) => operation),
    declared,
    options,
    { initial: () => 0, operation: (index) => kept[index]?.getOffset() ?? 0 },
    [
      ...list.remarks,
      ...sorted.remarks,
      ...keyRemarks,
      ...(mayOverlap ? [ONLY_COMPLETIONS_REMARK] : []),
      ...replies.remarks,
    ],
  );
  const overlapAssumptions = mayOverlap ? [createOverlapAssumption(events[0]?.offset ?? 0)] : [];
  return {
    parsed,
    assumptions: [...overlapAssumptions, ...replies.assumptions, ...sorted.assumptions, ...keyAssumptions],
  };
}
