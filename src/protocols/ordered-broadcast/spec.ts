/** The specs of the quiz show, the conversation about a table, and the chat with reads. */

import { getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import {
  defineSpec,
  getEffects,
  hasLostDisk,
  type RunSnapshot,
  type Violation,
} from '#/engine/contracts/spec';
import type { Effect, FaultPeriod, NodeView, OperationRecord, RequestRecord } from '#/engine/sim';
import { formatList } from '#/engine/text';
import { second } from '#/engine/units';
import { findMissingCause, findOrderConflict, findStaleRead } from './anomalies';
import { getPlan } from './dinner-plans';
import { getCoordinator, getHeldPosts, getNodePosts } from './posts';
import type { BroadcastDisk, BroadcastParams, Post, WrittenPost } from './types';

const getTexts = (posts: readonly Post[]): readonly string[] => posts.map(({ text }) => text);

/** Returns every state that any screen has been in, with the newest post last. */
export const getScreenHistory = (run: RunSnapshot): readonly Effect<readonly string[]>[] =>
  getEffects<readonly Post[]>(run, 'screen').map((effect) => ({ ...effect, value: getTexts(effect.value) }));

/** Quotes a post at the end of a sentence, without doubling a full stop. */
const quoteLast = (text: string): string => (text.endsWith('.') ? `“${text}”` : `“${text}”.`);

/** Returns the answered request that took longest, including any time in its client's queue. */
function findSlowest(requests: readonly RequestRecord[]) {
  return requests
    .flatMap(({ node, value, outcome, startedAt, endedAt }) =>
      outcome === 'ok' && endedAt !== null
        ? [{ node, value, ms: Math.round((endedAt - startedAt) / 1000) }]
        : [],
    )
    .sort((a, b) => b.ms - a.ms)[0];
}

/** Returns the posts that a server owes its user: those that were confirmed, or that another server has. */
export function findMissingPosts(run: RunSnapshot, node: NodeView): readonly Effect<WrittenPost>[] {
  const screens = getRoleNodes(run.view, 'screen');
  if (run.view.params.order === 'one copy' && node.id !== screens[0]?.id) return [];
  const owed = [
    ...screens.flatMap((screen) => getTexts(getNodePosts(screen))),
    ...run.requests.flatMap(({ outcome, value }) => (outcome === 'ok' ? [value] : [])),
  ];
  const shown = getTexts(getNodePosts(node));
  return getEffects<WrittenPost>(run, 'written').filter(
    ({ value: { text } }) => owed.includes(text) && !shown.includes(text),
  );
}

/** What a lesson calls the nodes that have the screens. */
type Device = 'server' | 'phone';

/** Names the posts that have not reached every server, and describes the screen that lacks the most. */
function reportMissingPosts(
  run: RunSnapshot,
  isPermanent: boolean,
  device: Device,
  formatPost = (text: string) => `“${text}”`,
  plural = 'messages',
): Violation | null {
  const screens = getRoleNodes(run.view, 'screen')
    .map((node) => {
      const posts = findMissingPosts(run, node);
      return {
        name: run.getName(node.id),
        posts,
        texts: [...new Set(posts.map(({ value }) => value.text))],
      };
    })
    .sort((a, b) => b.texts.length - a.texts.length);
  const missing = screens[0]?.texts ?? [];
  if (missing[0] === undefined) return null;
  const owners = screens
    .filter(({ texts }) => texts.join() === missing.join())
    .map(({ name }) => `${name}’s`);
  const place =
    owners.length === screens.length
      ? `${isPermanent ? 'any' : 'every'} ${device}`
      : `${formatList(owners)} ${device}${owners.length === 1 ? '' : 's'}`;
  const [subject, verb] =
    missing.length === 1 ? [formatPost(missing[0]), 'is'] : [`${missing.length} ${plural}`, 'are'];
  return {
    text: `${subject} ${isPermanent ? 'will never show' : `${verb} missing`} on ${place}.`,
    involved: [...new Set(screens.flatMap(({ posts }) => posts))],
  };
}

/** Returns the screen that lacks the most posts, which the headline names, with the authors of those posts. */
function findLargestGap(run: RunSnapshot) {
  return getRoleNodes(run.view, 'screen')
    .map((screen) => ({ node: screen.id, authors: findMissingPosts(run, screen).map(({ node }) => node) }))
    .sort((a, b) => b.authors.length - a.authors.length)
    .find(({ authors }) => authors.length > 0);
}

/** Returns a node's own crash, or else the earliest crash or cut that separates it from one of the senders. */
const findObstacle = (faults: readonly FaultPeriod[], node: string, senders: readonly string[]) =>
  faults.find(({ kind, nodes }) => kind === 'crash' && nodes[0] === node) ??
  faults.find(
    ({ kind, nodes }) =>
      ['crash', 'cut'].includes(kind) &&
      senders.some((sender) => nodes.every((id) => id === node || id === sender)),
  );

/** Says why a request has no answer or a server lacks a post. Returns undefined if neither is the case. */
function explainOutage(run: RunSnapshot): string | null | undefined {
  const { view, shortfall, getName } = run;
  const gap = findLargestGap(run);
  const request = gap ? undefined : shortfall[0];
  const node = gap?.node ?? request?.node;
  if (node === undefined) return undefined;
  const coordinator = getCoordinator(view)?.id;
  const isOneCopy = view.params.order === 'one copy';
  const role = isOneCopy ? 'the only copy' : 'the sequencer';
  // Whatever is sent again can only be waiting for a fault that is still there.
  const isLost = request && (isOneCopy || request.endedAt !== null);
  const faults = run.faults.filter(({ from, to }) =>
    isLost ? from <= (request.endedAt ?? from) && (to ?? Infinity) >= request.startedAt : to === null,
  );
  const fault = findObstacle(faults, node, coordinator ? [coordinator] : (gap?.authors ?? []));
  const culprit = fault?.nodes.find((id) => id !== node) ?? node;
  if (fault?.kind === 'crash') {
    const subject = `${getName(culprit)}’s server${culprit === coordinator ? `, ${role},` : ''}`;
    return `${subject} ${fault.to === null ? 'is' : 'was'} down.`;
  }
  if (fault?.to === null)
    return `${getName(node)}’s server is cut off from ${coordinator ? role : `${getName(culprit)}’s`}.`;
  if (fault) return `${getName(node)}’s server was cut off from ${role}, and doesn’t retry.`;
  return view.ledger.dropped > 0 ? 'Messages between the servers were lost.' : null;
}

const LOST_DISK = 'A server lost its disk, and with it what it had shown.';

/** Names the screen states that contradict each other, and describes the first time that this happened. */
function findScreenConflict(run: RunSnapshot): Violation | null {
  const states = getScreenHistory(run);
  const isConflict = (a: (typeof states)[number], b: (typeof states)[number]) =>
    a.value.some((text, position) => text !== (b.value[position] ?? text));
  for (const [i, later] of states.entries()) {
    const conflicts = states.slice(0, i).filter((state) => isConflict(state, later));
    const earlier = conflicts.find(({ node }) => node === later.node) ?? conflicts[0];
    if (!earlier) continue;
    const involved = states.filter((state) => states.some((other) => isConflict(state, other)));
    const [first, second] = [earlier.value[0], later.value[0]];
    if (first === second) return { text: 'The buzzes were shown in two different orders.', involved };
    const text =
      earlier.node === later.node
        ? `${run.getName(later.node)} saw ${first} first, and later ${second} first.`
        : `${run.getName(earlier.node)} saw ${first} first, ${run.getName(later.node)} saw ${second} first.`;
    return { text, involved };
  }
  return null;
}

/** Each post is a player's name, and the first post on a screen is the winner there. */
export const quizSpec = defineSpec({
  requests: { noun: ['buzz', 'buzzes'], serverRoles: ['screen'] },
  measure(run) {
    const states = getScreenHistory(run);
    const screens = getRoleNodes(run.view, 'screen');
    const slowest = findSlowest(run.requests);
    const conflict = findScreenConflict(run);
    return {
      winners: new Set(states.map(({ value }) => value[0])).size,
      waited: slowest?.ms ?? 0,
      /** How many buzzes were held back, and then shown. */
      released: findReleases(run).length,
      slowestPlayer: slowest?.value,
      winner: states[0]?.value[0],
      screensWithWinner: screens
        .filter((node) => getNodePosts(node).length > 0)
        .map(({ id }) => run.getName(id)),
      isAnyScreenDown: screens.some(({ status }) => status === 'crashed'),
      hasTwoScreensToCompare: new Set(states.map(({ node }) => node)).size > 1,
      conflict,
      run,
    };
  },
  safety: {
    'all screens show one order': {
      findViolation: ({ conflict }) => conflict,
      isExercised: ({ hasTwoScreensToCompare }) => hasTwoScreensToCompare,
    },
  },
  liveness: {
    'every buzz reaches every screen': {
      harm: 'lost',
      findViolation: ({ run }, isPermanent) =>
        reportMissingPosts(run, isPermanent, 'server', (text) => `${text}’s buzz`, 'buzzes'),
    },
  },
  describeProgress({ winner, screensWithWinner: [first, second] }) {
    if (!first) return 'No screen shows a name yet.';
    return second
      ? `Both screens have ${winner} first.`
      : `Only ${first} has a name so far: ${winner} is first.`;
  },
  describeSuccess: ({ winner, isAnyScreenDown, waited, slowestPlayer }) =>
    `Both screens ${isAnyScreenDown ? 'showed' : 'show'} ${winner} first.${waited > 0 ? ` ${slowestPlayer} waited ${waited} ms.` : ''}`,
  explain({ run, conflict, winner, released }) {
    if (hasLostDisk(run)) return LOST_DISK;
    if (conflict && !run.view.params.holdsBack) return null;
    if (conflict) return 'Each screen showed its own player’s buzz before the other buzz arrived.';
    const outage = explainOutage(run);
    if (outage !== undefined || !winner) return outage ?? null;
    if (!getCoordinator(run.view)) return 'That was luck: the buzzes didn’t cross.';
    return released > 0
      ? 'Number 2 arrived first, and was held back until number 1 was there.'
      : `${winner}’s buzz reached the sequencer first.`;
  },
});

/** Returns the scripted replies: the answer to the question, and the action that the question would cancel. */
function getAutoReplies({ view }: RunSnapshot) {
  const replies = getRoleNodes(view, 'screen').flatMap((node) => {
    const reply = getNodeDisk<BroadcastDisk>(node).autoReply;
    return reply ? [{ ...reply, node: node.id }] : [];
  });
  return {
    answer: replies.find(({ unless }) => unless === undefined),
    action: replies.find(({ unless }) => unless !== undefined),
  };
}

const findWritten = (run: RunSnapshot, text?: string) =>
  getEffects<WrittenPost>(run, 'written').find(({ value }) => value.text === text);

/** Returns the screen states in which a person reports that they have deleted the table. */
export function findDeletions(run: RunSnapshot) {
  const { action } = getAutoReplies(run);
  return getScreenHistory(run).filter(
    ({ node, value }) => node === action?.node && value.at(-1) === action.text,
  );
}

/** Returns the screen states whose newest post lacks one of its causes. */
const findMisorderings = (run: RunSnapshot) =>
  getScreenHistory(run).flatMap((state) => {
    const post = state.value.at(-1) ?? '';
    const cause = findWritten(run, post)?.value.causes.findLast((text) => !state.value.includes(text));
    return cause === undefined ? [] : { state, post, cause };
  });

/** Returns the posts that were held back. Such a post is shown in the event that brings its missing cause. */
export function findReleases(run: RunSnapshot) {
  const states = getScreenHistory(run);
  return states.flatMap((state) => {
    const first = states.find(({ node, event }) => node === state.node && event === state.event);
    return first === state ? [] : { node: state.node, post: state.value.at(-1) };
  });
}

/** Returns the posts that are held back now, each with a cause that has not arrived. */
const findHolds = (run: RunSnapshot) =>
  run.view.nodes.flatMap((node) => {
    const held = getTexts(getHeldPosts(node));
    const received = [...getTexts(getNodePosts(node)), ...held];
    return held.flatMap((post) => {
      const cause = findWritten(run, post)?.value.causes.findLast((text) => !received.includes(text));
      return cause === undefined ? [] : { node: node.id, post, cause };
    });
  });

/** Says why some phone lacks a message or doesn't answer, or returns null. */
function explainStall(run: RunSnapshot, silentNode: string | undefined): string | null {
  const gap = findLargestGap(run);
  const standing = run.faults.filter(({ to }) => to === null);
  const fault = findObstacle(standing, gap?.node ?? silentNode ?? '', gap?.authors ?? []);
  const holds = findHolds(run);
  const owners = [...new Set(holds.map(({ node }) => `${run.getName(node)}’s`))];
  if (owners.length > 1) return `${formatList(owners)} phones hold messages back until their causes arrive.`;
  const [hold] = holds;
  if (hold && hold.node === gap?.node)
    return `${run.getName(hold.node)}’s phone holds “${hold.post}” back until “${hold.cause}” arrives.`;
  if (fault?.kind === 'crash') return `${run.getName(fault.nodes[0] ?? '')}’s phone is down.`;
  return fault ? 'Phones don’t pass messages on, so nothing gets around the cut.' : null;
}

/** One person answers a question, and another acts on the answer unless they have seen the question. */
export const conversationSpec = defineSpec({
  requests: { noun: ['message', 'messages'], serverRoles: ['screen'] },
  measure(run) {
    const states = getScreenHistory(run);
    const written = getEffects<WrittenPost>(run, 'written');
    const { answer, action } = getAutoReplies(run);
    const findShown = (node: string, text?: string) =>
      states.find((state) => state.node === node && state.value.at(-1) === text);

    const deletion = findWritten(run, action?.text);
    const warning = action && findShown(action.node, action.unless);
    const misorderings = findMisorderings(run).map(({ state, post, cause }) => {
      const { node, event } = state;
      const isLate = (findShown(node, cause)?.event ?? -1) > event;
      const isWarning = node === action?.node && cause === action.unless;
      return { state, reader: run.getName(node), post, cause, isLate, isWarning };
    });
    const [misordered] = misorderings;
    const last = written.at(-1);
    const hold = findHolds(run).at(-1);
    const releases = findReleases(run);
    const latenciesUs = run.view.links.map(({ rules: { latency } }) =>
      latency.profile === 'constant' ? latency.us : 0,
    );
    const describeProgress = (): string => {
      if (hold) return `${run.getName(hold.node)}’s phone holds “${hold.post}” back.`;
      if (last) return `${run.getName(last.node)} wrote “${last.value.text}”`;
      return 'Nobody has written anything yet.';
    };
    return {
      acted: deletion ? 1 : 0,
      /** How often a post was shown without one of its causes. */
      early: misorderings.length,
      /** How many posts were held back, and then shown. */
      released: releases.length,
      /** The highest latency of any link, in seconds. */
      slowest: Math.max(0, ...latenciesUs) / second,
      actor: run.getName(action?.node ?? ''),
      trigger: action?.to,
      wasWarned: deletion && warning && warning.event < deletion.event,
      hasSeenWarning: warning !== undefined,
      release: releases[0],
      hasSeenAnswer: states.some(
        ({ node, value }) => node !== answer?.node && value.includes(answer?.text ?? ''),
      ),
      unanswered: answer &&
        findWritten(run, answer.to) &&
        !findWritten(run, answer.text) && { ...answer, name: run.getName(answer.node) },
      misordered,
      misorderedStates: misorderings.map(({ state }) => state),
      deletionStates: findDeletions(run),
      run,
      progress: describeProgress(),
    };
  },
  safety: {
    'no table in use is deleted': {
      findViolation({ acted, actor, trigger, wasWarned, deletionStates }) {
        if (acted === 0) return null;
        const text = wasWarned
          ? `${actor} deleted a table in use.`
          : `${actor} saw only “${trigger}” and deleted a table in use.`;
        return { text, involved: deletionStates };
      },
    },
    'no reply comes first': {
      label: 'a reply appears only after its question',
      findViolation({ misordered, misorderedStates: involved }) {
        if (!misordered) return null;
        const { reader, post, cause, isLate, isWarning } = misordered;
        if (!isLate)
          return { text: `${reader}’s screen showed “${post}” without ${quoteLast(cause)}`, involved };
        const text = isWarning
          ? `${reader} saw “${post}” first. The question came just in time.`
          : `${reader} saw “${post}” before ${quoteLast(cause)}`;
        return { text, involved };
      },
      isExercised: ({ hasSeenAnswer }) => hasSeenAnswer,
    },
  },
  liveness: {
    'every message reaches every screen': {
      harm: 'lost',
      findViolation: ({ run }, isPermanent) => reportMissingPosts(run, isPermanent, 'phone'),
    },
    'the question is answered': {
      findViolation: ({ unanswered }) =>
        unanswered
          ? { text: `${unanswered.name} didn’t answer ${quoteLast(unanswered.to)}`, involved: [] }
          : null,
    },
  },
  describeProgress: ({ progress }) => progress,
  describeSuccess: ({ hasSeenAnswer }) =>
    hasSeenAnswer ? 'No answer came before its question. The table is safe.' : null,
  explain({
    run,
    acted,
    trigger,
    wasWarned,
    hasSeenWarning,
    hasSeenAnswer,
    misordered,
    unanswered,
    release,
  }) {
    const isArrivalOrder = run.view.params.order === 'arrival';
    if (wasWarned) return 'His phone had lost the question with its disk.';
    if ((acted > 0 || misordered) && (!isArrivalOrder || hasLostDisk(run))) return null;
    if (acted > 0)
      return hasSeenWarning ? `“${trigger}” overtook the question.` : 'The question hasn’t reached him.';
    if (misordered) return 'The phones show messages on arrival.';
    if (unanswered || run.view.nodes.some((node) => findMissingPosts(run, node).length > 0))
      return explainStall(run, unanswered ? unanswered.node : undefined);
    if (release) return `“${release.post}” waited at ${run.getName(release.node)}’s phone.`;
    if (!hasSeenAnswer) return null;
    return isArrivalOrder
      ? 'The question happened to arrive first.'
      : 'Each phone showed a message only after its causes.';
  },
});

/** The consistency models that each value of the `order` parameter promises. */
const PROMISED_MODELS: Readonly<Record<BroadcastParams['order'], readonly string[]>> = {
  'one copy': ['causal', 'sequential', 'linearizable'],
  'first is sequencer': ['causal', 'sequential'],
  'last is sequencer': ['causal', 'sequential'],
  causal: ['causal'],
  eventual: [],
  arrival: [],
};

/** @param findReads Returns the reads of one reader that break the model. */
function reportAnomaly(
  run: RunSnapshot,
  model: string,
  text: string,
  findReads: (reader: string) => OperationRecord | readonly OperationRecord[] | undefined,
  counterexample: readonly OperationRecord[] = [],
): Violation {
  const reads = run.view.nodes.flatMap(({ id }) => findReads(id) ?? []);
  return {
    text,
    involved: reads.length > 0 ? [...new Set(reads)] : counterexample.filter(({ f }) => f === 'get'),
    isAllowed: !PROMISED_MODELS[getRunParams<BroadcastParams>(run.view).order].includes(model),
  };
}

/** Checks what readers saw against each consistency model, from the weakest to the strongest. */
export const chatSpec = defineSpec({
  requests: { noun: ['request', 'requests'], serverRoles: ['screen'] },
  measure(run) {
    const { operations, requests, view } = run;
    const reads = requests.filter(({ f }) => f === 'get');
    const writes = requests.filter(({ f }) => f === 'append');
    const slowestRead = findSlowest(reads);
    const missingCause = findMissingCause(operations);
    const orderConflict = findOrderConflict(operations);
    const staleRead = findStaleRead(operations);
    const stored = view.nodes.flatMap((node) => getTexts(getNodePosts(node)));
    return {
      missingCause,
      orderConflict,
      /** By person: the idea that they take as agreed, or null. */
      plans: Object.fromEntries(view.nodes.map(({ id }) => [id, getPlan(operations, id)])),
      staleReadText:
        staleRead &&
        `${run.getName(staleRead.reader)} saw an old chat, without ${quoteLast(staleRead.missing)}`,
      waited: slowestRead?.ms ?? 0,
      /** The latency of the slowest write. */
      wrote: findSlowest(writes)?.ms ?? 0,
      slowestRead,
      pendingRead: reads.find(({ outcome }) => outcome === 'open'),
      // Until the run is settled, a copy may still be in flight.
      lostWrites: writes.filter(
        ({ outcome, value }) => run.isSettled && outcome === 'ok' && !stored.includes(String(value)),
      ),
      notSequential: run.findInconsistency('sequential'),
      notLinearizable: run.findInconsistency('linearizable'),
      run,
      getName: run.getName,
    };
  },
  safety: {
    causal: {
      label: 'the chat is causally consistent',
      findViolation({ run, missingCause, getName }) {
        if (!missingCause) return null;
        const { reader, answer, missing, isLate } = missingCause;
        const text = `${getName(reader)} saw “${answer}” ${isLate ? 'before' : 'without'} ${quoteLast(missing)}`;
        return reportAnomaly(run, 'causal', text, (id) => findMissingCause(run.operations, id)?.read);
      },
      isExercised: ({ slowestRead }) => slowestRead !== undefined,
    },
    sequential: {
      label: 'the chat is sequentially consistent',
      findViolation({ run, orderConflict, notSequential, staleReadText, getName }) {
        if (!notSequential) return null;
        const report = (text: string) =>
          reportAnomaly(
            run,
            'sequential',
            text,
            (id) => findOrderConflict(run.operations, id)?.reads,
            notSequential,
          );
        if (!orderConflict) return report(staleReadText ?? 'No single order explains what everybody saw.');
        const { readers, posts, after } = orderConflict;
        const [first, second] = readers.map(getName);
        return report(
          after === undefined
            ? `${first} saw “${posts[0]}” first, ${second} saw “${posts[1]}” first.`
            : `After “${after}”, ${first} saw “${posts[0]}” and ${second} saw ${quoteLast(posts[1])}`,
        );
      },
      isExercised: ({ slowestRead }) => slowestRead !== undefined,
    },
    linearizable: {
      label: 'the replicas act like a single copy',
      findViolation: ({ run, staleReadText, notLinearizable }) =>
        notLinearizable &&
        reportAnomaly(
          run,
          'linearizable',
          staleReadText ?? 'The chat’s order contradicts when the messages were written.',
          (id) => findStaleRead(run.operations, id)?.read,
          notLinearizable,
        ),
      isExercised: ({ slowestRead }) => slowestRead !== undefined,
    },
    'a confirmed message is kept': {
      findViolation: ({ lostWrites }) =>
        lostWrites[0]
          ? {
              text: `“${lostWrites[0].value}” was confirmed, but no server has it any more.`,
              involved: lostWrites,
            }
          : null,
    },
  },
  liveness: {
    'every message reaches every copy': {
      harm: 'lost',
      findViolation: ({ run }, isPermanent) => reportMissingPosts(run, isPermanent, 'server'),
    },
  },
  describeProgress({ pendingRead, slowestRead, getName }) {
    if (pendingRead) return `${getName(pendingRead.node)} is waiting to see the chat.`;
    return slowestRead ? 'No anomaly so far.' : 'Nobody has seen the chat yet.';
  },
  describeSuccess({ slowestRead, waited, getName }) {
    if (!slowestRead) return null;
    return waited > 0
      ? `No anomaly, but ${getName(slowestRead.node)} waited ${waited} ms.`
      : 'No anomaly this time, and no read had to wait.';
  },
  explain({ run, missingCause, orderConflict, staleReadText, waited }) {
    if (hasLostDisk(run)) return LOST_DISK;
    const outage = explainOutage(run);
    if (outage !== undefined) return outage;
    const { order, holdsBack } = run.view.params;
    if (!holdsBack) return null;
    if (order === 'one copy') return waited > 0 ? 'Every read travels to the only copy, and back.' : null;
    if ((order === 'arrival' || order === 'eventual') && (missingCause || orderConflict))
      return 'Each server shows messages as they arrive.';
    if (orderConflict) return 'Causal consistency lets concurrent messages appear in either order.';
    return staleReadText ? 'Each server answers reads from its own copy, which may lag.' : null;
  },
});
