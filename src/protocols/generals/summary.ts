/** Summarizes which honest lieutenants pay, and whether they agree. */

import { paramsOf } from '../selectors';
import type { Summarizer } from '../summarizer';
import { type Decisions, getDecisions, hasAgreement, hasValidity } from './properties';
import type { GeneralsParams } from './roles';

const formatNames = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

/** Formats the lieutenants with a given decision: "B pays", "C and D don’t pay". */
function formatGroup({ honest }: Decisions, decision: boolean): string {
  const names = honest.filter(({ pays }) => pays === decision).map(({ id }) => id);
  const verb = names.length === 1 ? (decision ? 'pays' : 'doesn’t pay') : decision ? 'pay' : 'don’t pay';
  return `${formatNames(names)} ${verb}`;
}

export const paymentSummary: Summarizer = {
  outcomes: {
    'nothing decided': { text: 'Server A decides whether to pay.', tone: 'plain' },
    comparing: { text: 'The servers compare what A told them.', tone: 'waiting' },
    split: { text: '{yes}, and {no}.', tone: 'bad' },
    disobeyed: { text: 'A said “{order}”, but {all}.', tone: 'bad' },
    'agreed in spite of A': { text: '{all}. They agree, although A lied.', tone: 'good' },
    agreed: { text: '{all}, as A said.', tone: 'good' },
  },
  summarize({ view }) {
    const decisions = getDecisions(view);
    const { order, honest, isCommanderHonest } = decisions;
    if (order === null) return { outcome: 'nothing decided' };
    if (honest.some(({ pays }) => pays === null)) return { outcome: 'comparing' };
    const paying = honest.filter(({ pays }) => pays).length;
    const numbers = {
      paying,
      honest: honest.length,
      servers: paramsOf<GeneralsParams>(view).fourth ? 4 : 3,
      order: order ? 'pay' : 'don’t pay',
      ...{
        yes: formatGroup(decisions, true),
        no: formatGroup(decisions, false),
        all: formatGroup(decisions, paying > 0),
      },
    };
    if (!hasAgreement(decisions)) return { outcome: 'split', numbers };
    if (!hasValidity(decisions)) return { outcome: 'disobeyed', numbers };
    return { outcome: isCommanderHonest ? 'agreed' : 'agreed in spite of A', numbers };
  },
};
