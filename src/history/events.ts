/** A history from the events of a recorded run, whatever the form they came in. */

import { withKeys } from './keys';
import { type Dialect, type HistoryEvent, pairUp } from './pairing';
import { Stop } from './place';
import { makeSense, type ReadHistory } from './sense';
import type { Remark, Wishes } from './wishes';
import { refuseUnjudged } from './workloads';

const nilRemark = (count: number): Remark => ({
  text: `${count} ${count === 1 ? 'read' : 'reads'} came back with nil, which says nothing in this form of file, and ${count === 1 ? 'was' : 'were'} passed over. If nil means that nothing was there, the verdict may be another.`,
  choice: { label: 'Take nil for nothing there', wishes: { nil: 'empty' } },
});

/** What failed compare-and-sets were taken for, and the other thing that they may be. */
function casRemark(count: number, answered: boolean): Remark {
  const [many, were] = count === 1 ? ['compare-and-set', 'was'] : ['compare-and-sets', 'were'];
  return answered
    ? {
        text: `${count} ${many} failed without a reason, and ${were} taken to have found another value. If there was another reason, the verdict may be another.`,
        choice: { label: 'Pass them over', wishes: { cas: 'nothing' } },
      }
    : {
        text: `${count} ${many} failed without a reason, and ${were} passed over. If another value was found, the verdict may be another.`,
        choice: { label: 'Take them to have found another value', wishes: { cas: 'answered' } },
      };
}

/** Throws a Stop. */
export function historyOfEvents(
  given: readonly HistoryEvent[],
  name: string,
  wishes: Wishes,
  dialect: Dialect,
  before: readonly Remark[] = [],
): ReadHistory {
  if (given.length === 0) throw new Stop(0, 'No client does anything in it, so there is nothing to judge.');
  refuseUnjudged(given, wishes);
  const { events, remarks } = withKeys(given, wishes);
  const nilIsUnknown = wishes.nil === undefined ? dialect.nilIsUnknown : wishes.nil === 'unknown';
  const failedCasAnswers = wishes.cas === undefined ? dialect.failedCasAnswers : wishes.cas === 'answered';
  const paired = pairUp(events, { nilIsUnknown, failedCasAnswers });
  const operations = paired.map(({ operation }) => operation);
  const at = (index: number) => paired[index]?.at ?? 0;
  const without = operations.findIndex(({ key, outcome }) => key === undefined && outcome !== 'failed');
  if (without >= 0 && operations.some(({ key }) => key !== undefined)) {
    throw new Stop(
      at(without),
      `Other operations name a key, and this ${operations[without]?.type} names none.`,
    );
  }
  const doubtful = (what: 'nil' | 'cas') => paired.filter(({ doubt }) => doubt === what).length;
  const [nils, cas] = [doubtful('nil'), doubtful('cas')];
  return makeSense(
    { name, initial: null, operations },
    { object: null, initial: false },
    wishes,
    { history: () => 0, initial: () => 0, operation: at },
    [
      ...before,
      ...remarks,
      ...(nils > 0 ? [nilRemark(nils)] : []),
      ...(cas > 0 ? [casRemark(cas, failedCasAnswers)] : []),
    ],
  );
}
