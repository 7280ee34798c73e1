/** Builds a history from Jepsen-style events, whichever file format they came from. */

import { inferEventKeys } from './infer-keys';
import { type Dialect, type HistoryEvent, pairEvents } from './pair-events';
import type { ParseOptions, ParseRemark } from './parse-options';
import { ParseError } from './source-text';
import { rejectUnsupportedWorkload } from './unsupported-workloads';
import { type ParsedHistory, validateHistory } from './validate-history';

const createNilRemark = (count: number): ParseRemark => ({
  text: `${count} ${count === 1 ? 'read' : 'reads'} came back with nil, which says nothing in this form of file, and ${count === 1 ? 'was' : 'were'} passed over. If nil means that nothing was there, the verdict may be another.`,
  choice: { label: 'Take nil for nothing there', options: { nil: 'empty' } },
});

/** Says how failed compare-and-sets were interpreted, and offers the alternative. */
function createCasRemark(count: number, isMismatch: boolean): ParseRemark {
  const [noun, verb] = count === 1 ? ['compare-and-set', 'was'] : ['compare-and-sets', 'were'];
  return isMismatch
    ? {
        text: `${count} ${noun} failed without a reason, and ${verb} taken to have found another value. If there was another reason, the verdict may be another.`,
        choice: { label: 'Pass them over', options: { cas: 'nothing' } },
      }
    : {
        text: `${count} ${noun} failed without a reason, and ${verb} passed over. If another value was found, the verdict may be another.`,
        choice: { label: 'Take them to have found another value', options: { cas: 'answered' } },
      };
}

/**
 * Pairs the events into operations and validates the result.
 * @throws {ParseError}
 */
export function historyFromEvents(
  rawEvents: readonly HistoryEvent[],
  name: string,
  options: ParseOptions,
  dialect: Dialect,
  earlierRemarks: readonly ParseRemark[] = [],
): ParsedHistory {
  if (rawEvents.length === 0)
    throw new ParseError(0, 'No client does anything in it, so there is nothing to check.');
  rejectUnsupportedWorkload(rawEvents, options);
  const { events, remarks } = inferEventKeys(rawEvents, options);
  const isNilUnknown = options.nil === undefined ? dialect.isNilUnknown : options.nil === 'unknown';
  const isFailedCasMismatch =
    options.cas === undefined ? dialect.isFailedCasMismatch : options.cas === 'answered';
  const paired = pairEvents(events, { isNilUnknown, isFailedCasMismatch });
  const operations = paired.map(({ operation }) => operation);
  const getOffset = (index: number) => paired[index]?.offset ?? 0;
  const keylessIndex = operations.findIndex(({ key, outcome }) => key === undefined && outcome !== 'failed');
  if (keylessIndex >= 0 && operations.some(({ key }) => key !== undefined)) {
    throw new ParseError(
      getOffset(keylessIndex),
      `Other operations name a key, and this ${operations[keylessIndex]?.type} names none.`,
    );
  }
  const countAmbiguous = (kind: 'nil' | 'cas') => paired.filter(({ ambiguity }) => ambiguity === kind).length;
  const [nilCount, casCount] = [countAmbiguous('nil'), countAmbiguous('cas')];
  return validateHistory(
    { name, initial: null, operations },
    { object: null, hasInitial: false },
    options,
    { history: () => 0, initial: () => 0, operation: getOffset },
    [
      ...earlierRemarks,
      ...remarks,
      ...(nilCount > 0 ? [createNilRemark(nilCount)] : []),
      ...(casCount > 0 ? [createCasRemark(casCount, isFailedCasMismatch)] : []),
    ],
  );
}
