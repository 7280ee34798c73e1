/** The spec of plain consensus: proposers propose any values, one is chosen, and each caller learns it. */

import { defineSpec } from '#/engine/contracts/spec';
import { formatCount, formatList } from '#/engine/text';
import { type ConsensusFacts, createConsensusProperties, measureConsensus } from './spec';

function describeChoice({ owner: value, informed }: ConsensusFacts): string {
  if (informed.length === 0) return `“${value}” was chosen. No proposer knows it yet.`;
  return `“${value}” was chosen. ${formatList(informed)} ${informed.length === 1 ? 'knows' : 'know'} it.`;
}

const hasChoice = ({ owner }: ConsensusFacts) => owner !== undefined;

export const valueSpec = defineSpec<ConsensusFacts>({
  requests: { noun: ['proposal', 'proposals'] },
  measure: measureConsensus,
  ...createConsensusProperties({
    twoChosen: (first, second) => `Two values were chosen: “${first}”, then “${second}”.`,
    unchosenLearned: ({ caller, owner }) => `${caller} learned “${owner}”, which wasn’t chosen.`,
    erased: (value) => `“${value}” was chosen, but every copy is lost.`,
    majorityLost: ({ owner }) => `“${owner}” was confirmed, but lost its majority.`,
    noneChosen: (attempts) =>
      attempts > 0 ? `No value was chosen in ${formatCount(attempts, 'ballot')}.` : 'No ballot was started.',
    neverChosen: 'No ballot ever finishes, so no value is chosen.',
    uninformed: ({ owner, uninformedCallers: names }) =>
      `“${owner}” was chosen, but ${formatList(names)} ${names.length === 1 ? 'wasn’t' : 'weren’t'} told.`,
  }),
  describeProgress: (facts) => (hasChoice(facts) ? describeChoice(facts) : 'No value has been chosen yet.'),
  describeSuccess: (facts) =>
    hasChoice(facts) ? describeChoice(facts) : 'No value is chosen, and no proposer waits for one.',
  explain: ({ waitReason }) => waitReason,
});
