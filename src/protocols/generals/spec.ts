/** The spec of the payment order: the honest lieutenants agree, and follow an honest commander. */

import { getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, type RunSnapshot } from '#/engine/contracts/spec';
import type { NodeId } from '#/engine/sim';
import { formatList } from '#/engine/text';
import { isHonest } from './honesty';
import { formatOrder, type GeneralsParams, getParticipants } from './roles';

/** Formats "B pays" or "C and D don’t pay". */
function formatGroup(names: readonly string[], pays: boolean): string {
  const [singular, plural] = pays ? ['pays', 'pay'] : ['doesn’t pay', 'don’t pay'];
  return `${formatList(names)} ${names.length === 1 ? singular : plural}`;
}

function measure(run: RunSnapshot) {
  const { view, outages, getName } = run;
  const params = getRunParams<GeneralsParams>(view);
  const isCommanderHonest = getRoleNodes(view, 'commander').every(({ id }) => isHonest(run, id));
  const lieutenants = getParticipants(getRoleNodes(view, 'lieutenant'), params).map(({ id }) => id);
  const honest = lieutenants.filter((id) => isHonest(run, id));
  const hasCrashed = (id: string) => outages.some(({ node }) => node === id);
  const decisions = getEffects<boolean>(run, 'pays');
  const getGroup = (pays: boolean | undefined) =>
    honest.filter((id) => decisions.find(({ node }) => node === id)?.value === pays);
  const [payers, refusers, undecided] = [getGroup(true), getGroup(false), getGroup(undefined)];
  const [order] = getEffects<boolean>(run, 'order');
  // A commander that gave its order late, or crashed while giving it, is faulty even if it doesn't lie.
  const isOrderDisrupted =
    !order ||
    order.at > Number(run.requests[0]?.startedAt) ||
    outages.some(({ node, from }) => node === order.node && from === order.at);
  const dissenters = order?.value ? refusers : payers;
  const deviators = order && isCommanderHonest ? dissenters : [];
  // Silence can only keep a server from paying, so it explains a disagreement only at one that doesn't pay.
  const listeners = refusers.length > 0 ? refusers : payers;
  const silence = getEffects<string>(run, 'missing message').find(({ node }) => listeners.includes(node));
  const commanders = getRoleNodes(view, 'commander').map(({ id }) => id);
  const missedOrders = getEffects<NodeId>(run, 'missing message').filter(
    ({ node, value }) => refusers.includes(node) && commanders.includes(value),
  );
  const hasMissedOrder = (id: string) => missedOrders.some(({ node }) => node === id);
  return {
    /** True if the honest servers that have decided all refuse, and none of them got A's order in time. */
    isOrderUnheard: payers.length === 0 && refusers.length > 0 && refusers.every(hasMissedOrder),
    /** The first message that didn't reach an honest server in time. */
    silence: silence && { listener: getName(silence.node), sender: getName(silence.value) },
    isAnyMessageMissing: getEffects(run, 'missing message').length > 0,
    /** The orders that didn't reach a server which then didn't pay. They tell a split by silence from one by a lie. */
    missedOrders,
    /** With two lieutenants, a report can only make a tie. If A's order breaks ties, no report matters. */
    areReportsIgnored:
      lieutenants.length === 2 && !params.signed && params.tieBreak === 'follow the commander',
    hasRefuser: refusers.length > 0,
    liarCount: lieutenants.length - honest.length + Number(!isCommanderHonest),
    crashed: [...commanders, ...lieutenants].filter(hasCrashed).map(getName),
    paying: payers.length,
    requests: run.requests,
    honestDecisions: decisions.filter(({ node }) => honest.includes(node)),
    deviatingDecisions: decisions.filter(({ node }) => deviators.includes(node)),
    honest: honest.length,
    servers: lieutenants.length + 1,
    order: order?.value,
    isCommanderHonest,
    isOrderDisrupted,
    isSigned: params.signed,
    decided: [...payers, ...refusers],
    undecided: undecided.map(getName),
    // The protocol masks a crash, provided that most lieutenants are left. Every other server must decide.
    isUndecidedTolerated:
      undecided.length === 0 ||
      (undecided.every(hasCrashed) && 2 * (payers.length + refusers.length) > lieutenants.length),
    groups: [
      ...(payers.length > 0 ? [formatGroup(payers.map(getName), true)] : []),
      ...(refusers.length > 0 ? [formatGroup(refusers.map(getName), false)] : []),
    ],
    deviation:
      order && deviators.length > 0
        ? `Server A said ${formatOrder(order.value)}, but ${formatGroup(deviators.map(getName), !order.value)}.`
        : null,
  };
}

function describeAgreement({
  groups: [group],
  decided,
  isCommanderHonest,
  isOrderUnheard,
}: ReturnType<typeof measure>) {
  if (isOrderUnheard) return `${group}. No order came from A in time.`;
  if (isCommanderHonest) return `${group}, as A said.`;
  return decided.length > 1 ? `${group}. They agree, although A lied.` : `Server A lied, and ${group}.`;
}

const findDeviation = ({ deviation, deviatingDecisions }: ReturnType<typeof measure>) =>
  deviation === null ? null : { text: deviation, involved: deviatingDecisions };

const COMMANDER_DOWN = 'Server A was down, and silence counts as “don’t pay”.';

function explain(facts: ReturnType<typeof measure>): string | null {
  const { silence, liarCount, crashed, undecided, isSigned, isCommanderHonest, servers, order } = facts;
  const isWrong = facts.groups.length > 1 || facts.deviation !== null;
  if (order === undefined) return crashed.includes('A') ? COMMANDER_DOWN : null;
  if (facts.isOrderUnheard && facts.isOrderDisrupted && crashed.includes('A')) return COMMANDER_DOWN;
  if (silence) {
    if (facts.groups.length > 1 && facts.areReportsIgnored && facts.missedOrders.length === 0)
      return 'Server A gave them different orders, and each obeyed the one that it got.';
    const fact = `${silence.listener} didn’t hear from ${silence.sender} in time`;
    if (facts.hasRefuser && (isWrong || undecided.length === 0))
      return isSigned ? `${fact}.` : `${fact}, and silence counts as “don’t pay”.`;
    if (!isWrong && undecided.length === 0) return `${fact}, and decided without it.`;
  }
  const down = undecided.filter((name) => crashed.includes(name));
  if (down.length > 0) return `${formatList(down)} crashed before deciding.`;
  if (undecided.length > 0 || liarCount === 0 || (facts.isAnyMessageMissing && liarCount === 1)) return null;
  if (liarCount > 1) return isWrong ? 'Two liars are more than these servers can tolerate.' : null;
  if (isSigned)
    return isCommanderHonest
      ? 'The liar can’t forge A’s signature.'
      : 'Two different signed orders prove that A lied.';
  if (servers === 3)
    return isWrong
      ? 'With three servers, a lie makes a tie, and doesn’t show who lied.'
      : 'The rule for ties happened to fit this liar.';
  return isCommanderHonest
    ? 'Two true versions outvote the lie.'
    : 'All three voted on the same three versions.';
}

export const paymentSpec = defineSpec({
  requests: { noun: ['order', 'orders'], serverRoles: ['commander'] },
  measure,
  safety: {
    'honest servers agree': {
      findViolation: ({ groups, honestDecisions, missedOrders }) =>
        groups.length > 1
          ? { text: `${groups.join(', and ')}.`, involved: [...honestDecisions, ...missedOrders] }
          : null,
      isExercised: ({ decided }) => decided.length > 1,
    },
    'an honest order is followed': {
      findViolation: (facts) => (facts.isOrderDisrupted ? null : findDeviation(facts)),
      isExercised: ({ decided, isCommanderHonest }) => isCommanderHonest && decided.length > 0,
    },
  },
  // No obligations: a server that is late or has crashed is one of the faulty ones, to which nothing is owed.
  liveness: {
    'the order is given': {
      findViolation: ({ order, requests, groups: [group] }) =>
        order === undefined
          ? { text: `Server A never gave an order${group ? `, so ${group}` : ''}.`, involved: requests }
          : null,
    },
    'a late order is followed': {
      findViolation: findDeviation,
      isExercised: ({ decided, isCommanderHonest, isOrderDisrupted }) =>
        isCommanderHonest && isOrderDisrupted && decided.length > 0,
    },
    'honest servers decide': {
      findViolation: ({ undecided, isUndecidedTolerated, requests, groups: [group] }) =>
        isUndecidedTolerated
          ? null
          : {
              text: `${group ? `${group}, but ` : ''}${formatList(undecided)} never decided.`,
              involved: requests,
            },
    },
  },
  describeProgress(facts) {
    const [group] = facts.groups;
    if (facts.order === undefined)
      return group ? `Server A has given no order, so ${group}.` : 'Server A decides whether to pay.';
    if (facts.undecided.length > 0) return 'The servers wait for A’s order, and compare it.';
    return facts.deviation ?? describeAgreement(facts);
  },
  describeSuccess(facts) {
    const { undecided, groups, isCommanderHonest } = facts;
    if (undecided.length === 0) return describeAgreement(facts);
    if (facts.isOrderUnheard) return `${groups[0]}. ${formatList(undecided)} never decided.`;
    return `${isCommanderHonest ? describeAgreement(facts) : `Server A lied, and ${groups[0]}.`} ${formatList(undecided)} never decided.`;
  },
  explain,
  findCaveat(facts) {
    // Three servers can't outvote a lie. They agree only because a lost order happened to match it.
    const isLuck = facts.areReportsIgnored && facts.missedOrders.length > 0;
    return facts.undecided.length > 0 || facts.isOrderUnheard || isLuck ? explain(facts) : null;
  },
});
