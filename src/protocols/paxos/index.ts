/** Single-decree Paxos (Lamport, "Paxos Made Simple", 2001). Proposers also act as learners. */

import type { Json } from '#/sim';
import { defineProtocol, type View } from '#/sim';
import type { ProtocolModule } from '../module';
import { asMessage, statesOf } from '../selectors';
import { acceptor, findConflict, getChosenProposals } from './acceptor';
import { mutants } from './mutants';
import { type ProposerState, proposer } from './proposer';
import { decisionSummary } from './summary';
import type { PaxosDisk, PaxosMessages, PaxosParams } from './types';

/** Labels a message with its ballot or value. */
function formatMessage(message: { readonly kind: string; readonly body: Json }): string | null {
  const { kind, body } = asMessage<PaxosMessages>(message);
  if (kind === 'prepare') return `ask ${body.n}`;
  if (kind === 'promise') return body.last ? `“${body.last.value}”` : 'empty';
  if (kind === 'accept') return `${body.n}: “${body.value}”`;
  return kind === 'accepted' ? 'ok' : 'no';
}

const getLearnedValues = (view: View): readonly string[] =>
  statesOf<ProposerState>(view, 'proposer').flatMap(({ learned }) => (learned === null ? [] : [learned]));

export const paxos: ProtocolModule = {
  protocol: defineProtocol<PaxosMessages, PaxosParams, PaxosDisk>({
    name: 'paxos',
    roles: { proposer, acceptor },
    // Crashes may interrupt a handler, but disks survive.
    assumes: [
      'drop',
      'hold',
      'release',
      'delay',
      'duplicate',
      'cut',
      'mend',
      'rule',
      'crash',
      'restart',
      'pause',
      'resume',
      'slow',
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
  }),
  observers: {
    /** For example, "Ann", or "Ann, then Bob" after a violation. */
    chosen(view) {
      const values = findConflict(view).flatMap((proposal) => proposal?.value ?? []);
      return values.join(', then ') || 'nothing';
    },
  },
  summarizers: { decision: decisionSummary },
  laneLabels: {
    call: ({ value }, result) => (result?.as === 'value' ? `told “${result.value}”` : `wants “${value}”`),
  },
  formatMessage,
  properties: {
    'one value is chosen': {
      description: 'Only a single value is ever chosen.',
      isInvariant: true,
      holds: (view) => findConflict(view)[1] === undefined,
      explainViolation(view) {
        const [first, other] = findConflict(view);
        if (!first || !other) return null;
        return `“${first.value}” was chosen as proposal ${first.n}, and “${other.value}” as proposal ${other.n}.`;
      },
    },
    'only a chosen value is learned': {
      description: 'A proposer says that a value is chosen only if it is.',
      isInvariant: true,
      holds(view) {
        const learned = getLearnedValues(view);
        if (learned.length === 0) return true;
        const chosen = getChosenProposals(view).map(({ value }) => value);
        return learned.every((value) => chosen.includes(value));
      },
      explainViolation(view) {
        const chosen = getChosenProposals(view).map(({ value }) => value);
        const unchosen = getLearnedValues(view).find((value) => !chosen.includes(value));
        return unchosen === undefined ? null : `A proposer says that “${unchosen}” is chosen, and it isn’t.`;
      },
    },
  },
  symmetric: { roles: ['acceptor'], sets: ['responders'] },
  limitations: [
    'It decides a single value. Real systems run it again for each entry of a log, and mostly with one proposer.',
    'Proposers learn what is chosen. There are no other learners.',
    'A proposer that crashes forgets whom it was working for.',
    'A crash leaves the disk as it was: with a lost disk it breaks.',
  ],
  choices: { mutant: ['none', ...Object.keys(mutants)] },
  mutants,
};
