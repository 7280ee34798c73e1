/** Summarizes which honest lieutenants pay, and whether they agree. */

import { getRunParams } from '../selectors';
import type { Summarizer } from '../summarizer';
import { type Decisions, getDecisions, hasAgreement, hasValidity } from './properties';
import type { GeneralsParams } from './roles';

const formatNames = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

/** Formats the lieutenants with a given decision: "B pays", "C and D don’t pay". */
function formatGroup({ honestLieutenants }: Decisions, decision: boolean): string {
  const names = honestLieutenants.filter(({ pays }) => pays === decision).map(({ id }) => id);
  const verb = names.length === 1 ? (decision ? 'pays' : 'doesn’t pay') : decision ? 'pay' : 'don’t pay';
  return `${formatNames(names)} ${verb}`;
}

export const paymentSummarizer: Summarizer = {
  outcomes: {
    'nothing decided': { text: 'Server A decides whether to pay.', tone: 'plain' },
    comparing: { text: 'The servers compare what A told them.', tone: 'waiting' },
    split: { text: '{payingGroup}, and {refusingGroup}.', tone: 'bad' },
    disobeyed: { text: 'A said “{order}”, but {agreedGroup}.', tone: 'bad' },
    'agreed in spite of A': { text: '{agreedGroup}. They agree, although A lied.', tone: 'good' },
    agreed: { text: '{agreedGroup}, as A said.', tone: 'good' },
  },
  summarize({ view }) {
    const decisions = getDecisions(view);
    const { order, honestLieutenants, isCommanderHonest } = decisions;
    if (order === null) return { outcome: 'nothing decided' };
    if (honestLieutenants.some(({ pays }) => pays === null)) return { outcome: 'comparing' };
    const payingCount = honestLieutenants.filter(({ pays }) => pays).length;
    const values = {
      paying: payingCount,
      honest: honestLieutenants.length,
      servers: getRunParams<GeneralsParams>(view).hasFourthServer ? 4 : 3,
      order: order ? 'pay' : 'don’t pay',
      ...{
        payingGroup: formatGroup(decisions, true),
        refusingGroup: formatGroup(decisions, false),
        agreedGroup: formatGroup(decisions, payingCount > 0),
      },
    };
    if (!hasAgreement(decisions)) return { outcome: 'split', values };
    if (!hasValidity(decisions)) return { outcome: 'disobeyed', values };
    return { outcome: isCommanderHonest ? 'agreed' : 'agreed in spite of A', values };
  },
};
