/** The spec of the seat booking: one name is chosen, and each caller learns it. Callers propose their own name. */

import { getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, hasLostDisk, type RunSnapshot, type Spec } from '#/engine/contracts/spec';
import type { Effect, Micros } from '#/engine/sim';
import { formatCount, formatList } from '#/engine/text';
import { getAcceptedProposals } from './acceptor';
import type { Proposal } from './types';

/** This many ballots without a fault and without an answer are more than any duel that ends by itself takes. */
const LIVELOCK_BALLOTS = 8;

/** Returns the acceptances with which a proposal had a majority, in time order. */
function getChoices(acceptances: readonly Effect<Proposal>[], acceptorCount: number) {
  const voters = new Map<string, Set<string>>();
  return acceptances.filter(({ node, value: { n, value } }) => {
    const nodes = (voters.get(`${n} ${value}`) ?? new Set()).add(node);
    voters.set(`${n} ${value}`, nodes);
    return 2 * nodes.size > acceptorCount;
  });
}

/** Whether lost disks left a name without a majority at any time after it was confirmed. */
function hasLostMajority(run: RunSnapshot, name: string, confirmedAt: Micros): boolean {
  const wipes = run.outages.filter(({ isDiskLost }) => isDiskLost);
  const acceptorCount = getRoleNodes(run.view, 'acceptor').length;
  return wipes.some(({ from }) => {
    const now = Math.max(from, confirmedAt);
    const stored = getEffects<Proposal>(run, 'accepted').filter(
      ({ node, at, value }) =>
        value.value === name &&
        at <= now &&
        !wipes.some((wipe) => wipe.node === node && at <= wipe.from && wipe.from <= now),
    );
    return getChoices(stored, acceptorCount).length === 0;
  });
}

interface Knowledge {
  readonly owner: string | undefined;
  readonly informed: readonly string[];
  readonly uninformed: readonly string[];
}

function describeOwner({ owner, informed, uninformed }: Knowledge): string {
  if (uninformed.length === 0) return `The seat is ${owner}’s, and both know it.`;
  if (informed.length === 0) return `The seat is ${owner}’s, but nobody has been told.`;
  return `The seat is ${owner}’s. ${formatList(informed)} knows it, ${formatList(uninformed)} doesn’t.`;
}

const describeAttempts = (attempts: number) => `${formatCount(attempts, 'ballot')}, and nobody has the seat.`;

/** Says why a proposer that is still trying gets nowhere, or returns null if nothing shows it. */
function explainWait(run: RunSnapshot, proposer: string): string | null {
  const { view, getName } = run;
  const acceptors = getRoleNodes(view, 'acceptor');
  const isBroken = (a: string, b: string) =>
    view.links.some(({ from, to, cut, rules }) => from === a && to === b && (cut || rules.loss === 1));
  const reached = acceptors.filter(
    ({ id, status }) => status === 'running' && !isBroken(proposer, id) && !isBroken(id, proposer),
  ).length;
  const majority = Math.floor(acceptors.length / 2) + 1;
  if (reached < majority)
    return `${getName(proposer)} can reach ${reached} of ${acceptors.length} acceptors, and needs ${majority}.`;
  const ballots = getEffects(run, 'ballot');
  const [previous, last] = ballots.filter(({ node }) => node === proposer).slice(-2);
  if (!previous || !last) return null;
  // Only a rejection starts a ballot before the timeout of the previous one.
  return last.at - previous.at < Number(view.params.timeoutUs)
    ? `A higher ballot of the other proposer shut out ${getName(proposer)}’s, so ${getName(proposer)} bid again.`
    : `${getName(proposer)} had to start again before a majority had accepted and replied.`;
}

/** Finds which values were chosen, and what each caller was told. `owner` is the first chosen value. */
export function measureConsensus(run: RunSnapshot) {
  const { requests, view, getName } = run;
  const acceptors = getRoleNodes(view, 'acceptor');
  const acceptances = getEffects<Proposal>(run, 'accepted');
  const choices = getChoices(acceptances, acceptors.length);
  const chosen = [...new Set(choices.map(({ value }) => value.value))];
  const [owner, secondOwner] = chosen;
  const answers = requests
    .filter(({ outcome }) => outcome === 'ok')
    .map((request) => {
      const [owner, endedAt] = [String(request.observation?.value), Number(request.endedAt)];
      return {
        request,
        caller: getName(request.node),
        owner,
        hasLostMajority: hasLostMajority(run, owner, endedAt),
        isChosen: choices.some(({ at, value }) => value.value === owner && at <= endedAt),
      };
    });
  const waiting = requests.filter((request) => request.outcome !== 'ok' && !run.abandoned.includes(request));
  const ballots = getEffects(run, 'ballot');
  const callers = getRoleNodes(view, 'proposer').map(({ id }) => getName(id));
  const informed = callers.filter((name) => answers.some(({ caller }) => caller === name));
  const trying = waiting.find(({ node }) =>
    view.nodes.some(({ id, status }) => id === node && status === 'running'),
  );
  return {
    attempts: ballots.length,
    skipsPrepare: view.params.mutant === 'skips-prepare',
    promisesNothing: view.params.mutant === 'promises-nothing',
    /** The values that callers asked for. */
    wanted: requests.flatMap(({ id, value }) => (id === null ? [] : String(value))),
    waitReason: trying ? explainWait(run, trying.node) : null,
    acceptances,
    chosen,
    waiting,
    // Without randomness, proposers that keep outbidding each other repeat the same steps for ever.
    isLivelocked:
      view.params.backoffUs === 0 &&
      view.links.every(({ rules }) => rules.latency.profile === 'constant') &&
      ballots.filter(({ at }) => at > (run.repairedAt ?? 0)).length >= LIVELOCK_BALLOTS,
    owner,
    secondOwner,
    answers,
    informed,
    crashedCallers: run.abandoned.map(({ node }) => getName(node)),
    uninformed: callers.filter((name) => !informed.includes(name)),
    uninformedCallers: callers.filter(
      (name) => !informed.includes(name) && waiting.some(({ node }) => getName(node) === name),
    ),
    // Until the run settles, a message or a proposer may still hold the name.
    isOwnerErased:
      run.isSettled &&
      !acceptors.some((node) => getAcceptedProposals(getNodeDisk(node)).some(({ value }) => value === owner)),
    // A mutant goes wrong with its disks too, so a lost disk would be a false explanation.
    hasLostDisk: hasLostDisk(run, 'acceptor') && view.params.mutant === 'none',
  };
}

export type ConsensusFacts = ReturnType<typeof measureConsensus>;
type Answer = ConsensusFacts['answers'][number];

/** A sentence for each way of violating a property. */
interface Wording {
  twoChosen(first: string, second: string, facts: ConsensusFacts): string;
  unchosenLearned(answer: Answer): string;
  erased(value: string): string;
  majorityLost(answer: Answer): string;
  noneChosen(attempts: number): string;
  readonly neverChosen: string;
  uninformed(facts: ConsensusFacts): string;
}

/** Returns every acceptance of these values, and every request that was answered with one. */
const getInvolved = ({ acceptances, answers }: ConsensusFacts, values: readonly string[]) => [
  ...acceptances.filter(({ value }) => values.includes(value.value)),
  ...answers.flatMap(({ owner, request }) => (values.includes(owner) ? request : [])),
];

const progress = {
  harm: 'stuck',
  mayRecover: ({ isLivelocked }: ConsensusFacts) => !isLivelocked,
} as const;

/** Returns the properties of consensus, which both specs share. */
export const createConsensusProperties = (
  wording: Wording,
): Pick<Spec<ConsensusFacts>, 'safety' | 'liveness'> => ({
  safety: {
    'one value is chosen': {
      label: 'at most one value is chosen',
      findViolation: (facts) =>
        facts.owner === undefined || facts.secondOwner === undefined
          ? null
          : {
              text: wording.twoChosen(facts.owner, facts.secondOwner, facts),
              involved: getInvolved(facts, facts.chosen),
            },
      isExercised: ({ acceptances }) => acceptances.length > 0,
    },
    'only a chosen value is learned': {
      findViolation({ answers }) {
        const unchosen = answers.filter(({ isChosen }) => !isChosen);
        return unchosen[0]
          ? { text: wording.unchosenLearned(unchosen[0]), involved: unchosen.map(({ request }) => request) }
          : null;
      },
    },
    'a chosen value is kept': {
      findViolation(facts) {
        const { owner, isOwnerErased, answers } = facts;
        if (owner !== undefined && isOwnerErased)
          return { text: wording.erased(owner), involved: getInvolved(facts, [owner]) };
        const answer = answers.find(({ hasLostMajority }) => hasLostMajority);
        return answer
          ? { text: wording.majorityLost(answer), involved: getInvolved(facts, [answer.owner]) }
          : null;
      },
      isExercised: ({ owner }) => owner !== undefined,
    },
  },
  liveness: {
    'a value is chosen': {
      ...progress,
      findViolation: ({ owner, attempts, waiting }, isPermanent) =>
        owner === undefined && waiting.length > 0
          ? { text: isPermanent ? wording.neverChosen : wording.noneChosen(attempts), involved: waiting }
          : null,
    },
    'every caller learns the value': {
      ...progress,
      findViolation(facts, isPermanent) {
        const { owner, uninformedCallers, waiting } = facts;
        if (owner === undefined || uninformedCallers.length === 0) return null;
        const text = isPermanent
          ? `${formatList(uninformedCallers)} will never learn what was chosen.`
          : wording.uninformed(facts);
        return { text, involved: waiting };
      },
    },
  },
});

function explainSeat(facts: ConsensusFacts): string | null {
  const { owner, secondOwner, answers, wanted, skipsPrepare, hasLostDisk, isOwnerErased, waitReason } = facts;
  if (secondOwner !== undefined || isOwnerErased || answers.some(({ hasLostMajority }) => hasLostMajority)) {
    if (secondOwner !== undefined && skipsPrepare)
      return 'Without the prepare phase, a proposer never asks what is already accepted.';
    if (secondOwner !== undefined && facts.promisesNothing)
      return 'The acceptors promised nothing, so an answer to a prepare went out of date.';
    return hasLostDisk ? 'An acceptor lost its disk, which Paxos doesn’t allow for.' : null;
  }
  if (facts.waiting.length > 0) return waitReason;
  const adopter = answers.find((answer) => answer.caller !== answer.owner);
  if (adopter) return `${adopter.caller}’s server found “${adopter.owner}” in a promise, and adopted it.`;
  if (owner !== undefined && answers.length === 0)
    return `A majority accepted “${owner}”, so it is chosen, even though the proposers crashed.`;
  const loser = wanted.find((name) => name !== owner);
  if (loser) return `No majority accepted “${loser}” in one ballot.`;
  return facts.crashedCallers.length > 0
    ? `${formatList(facts.crashedCallers)} crashed before learning the result.`
    : null;
}

export const seatSpec = defineSpec<ConsensusFacts>({
  requests: { noun: ['booking', 'bookings'] },
  measure: measureConsensus,
  ...createConsensusProperties({
    twoChosen(owner, secondOwner, { answers }) {
      const isToldOwner = (name: string) =>
        answers.some((answer) => answer.caller === name && answer.owner === name);
      return isToldOwner(owner) && isToldOwner(secondOwner)
        ? `Both ${formatList([owner, secondOwner].sort())} were given the seat.`
        : `The seat was given twice: first to ${owner}, then to ${secondOwner}.`;
    },
    unchosenLearned: ({ caller, owner }) => `${caller} was told that “${owner}” was chosen, when it wasn’t.`,
    erased: (owner) => `The seat was ${owner}’s, but every copy of the booking is lost.`,
    majorityLost: ({ owner }) => `${owner}’s booking was confirmed, but lost its majority.`,
    noneChosen: (attempts) =>
      attempts > 0 ? describeAttempts(attempts) : 'No server tried to book the seat.',
    neverChosen: 'No ballot ever finishes, so nobody gets the seat.',
    uninformed: describeOwner,
  }),
  describeProgress(facts) {
    if (facts.owner) return describeOwner(facts);
    return facts.attempts > 4 ? describeAttempts(facts.attempts) : 'Nobody has seat 12A yet.';
  },
  describeSuccess: (facts) =>
    facts.owner ? describeOwner(facts) : 'The seat is free, and nobody waits for it.',
  explain: explainSeat,
});
