/**
 * Paxos for a single value, in the words of Lamport, "Paxos made simple" (2001): proposers ask acceptors for promises, and
 * only then ask them to accept. Leaves out learners of their own, a distinguished proposer, and more than one value.
 */

import type { View } from '#/sim';
import type { ProtocolModule } from '../module';
import { acceptor } from './acceptor';
import { chosenIn, partedIn } from './chosen';
import { mutants } from './mutants';
import { type ProposerState, proposer } from './proposer';
import { decision } from './tell';
import { token } from './token';

const learnedIn = (view: View): readonly string[] =>
  view.nodes.flatMap(({ role, state }) => {
    const learned = role === 'proposer' && (state as unknown as ProposerState | null)?.learned;
    return typeof learned === 'string' ? [learned] : [];
  });

export const paxos: ProtocolModule = {
  protocol: {
    name: 'paxos',
    roles: { proposer, acceptor },
    // A crash may cut a handler short; the disk is kept.
    assumes: [
      ...(['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'rule'] as const),
      ...(['crash', 'restart', 'pause', 'resume', 'slow'] as const),
    ],
    params: {
      saveUs: 50_000,
      patienceUs: 1_000_000,
      waitUs: 0,
      refuses: true,
      reports: true,
      maxNumber: 0,
      mutant: 'none',
    },
  },
  observers: {
    /** "Ann", or "Ann, then Bob". */
    chosen(view) {
      const parted = partedIn(view).flatMap((proposal) => proposal?.value ?? []);
      return parted.join(', then ') || 'nothing';
    },
  },
  tellers: { decision },
  laneWords: {
    call: ({ value }, seen) => (seen?.as === 'value' ? `told “${seen.value}”` : `wants “${value}”`),
  },
  token,
  properties: {
    'one value is chosen': {
      words: 'Only a single value is ever chosen.',
      always: true,
      holds: (view) => partedIn(view)[1] === undefined,
      tells(view) {
        const [first, other] = partedIn(view);
        if (!first || !other) return null;
        return `“${first.value}” was chosen as proposal ${first.n}, and “${other.value}” as proposal ${other.n}.`;
      },
    },
    'only a chosen value is learned': {
      words: 'A proposer says that a value is chosen only if it is.',
      always: true,
      holds(view) {
        const learned = learnedIn(view);
        if (learned.length === 0) return true;
        const chosen = chosenIn(view).map(({ value }) => value);
        return learned.every((value) => chosen.includes(value));
      },
      tells(view) {
        const chosen = chosenIn(view).map(({ value }) => value);
        const wrong = learnedIn(view).find((value) => !chosen.includes(value));
        return wrong === undefined ? null : `A proposer says that “${wrong}” is chosen, and it isn’t.`;
      },
    },
  },
  symmetric: { roles: ['acceptor'], sets: ['heard'] },
  leavesOut: [
    'It decides a single value. Real systems run it again for each entry of a log, and mostly with one proposer.',
    'Proposers learn what is chosen. There are no other learners.',
    'A proposer that crashes forgets whom it was working for.',
    'A crash leaves the disk as it was: with a lost disk it breaks.',
  ],
  choices: { mutant: ['none', ...Object.keys(mutants)] },
  mutants,
};
