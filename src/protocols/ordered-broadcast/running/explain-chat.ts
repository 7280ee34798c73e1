/** Says what became of a post or a read. Every cause is read from the messages that carried it. */

import { type LoggedMessage, listEntries } from '#/engine/running/ledger';
import type { Explanation } from '#/engine/running/running-system';
import type { Entry, Micros } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { type ChatParams, type ChatPost, hasCoordinator, MAX_BACKLOG } from './roles';
import type { Story } from './story';

/** An explanation whose words are fixed, but whose messages may still be on their way. */
export interface Account extends Pick<Explanation, 'text' | 'marks'> {
  readonly messages: readonly (LoggedMessage | undefined)[];
}

/** A post's way to the servers. Each record is by server. */
export interface Journey {
  readonly post: ChatPost;
  readonly startUs: Micros;
  /** The first message that was to bring it there, and the first that did. */
  readonly firstTries: Record<string, LoggedMessage>;
  readonly arrivals: Record<string, LoggedMessage>;
  readonly showings: Record<string, Entry>;
  /** When its writer saw it, or was told that it is saved. */
  answeredUs: Micros | null;
}

export interface Read {
  readonly server: string;
  readonly startUs: Micros;
  /** Its messages between servers. */
  readonly messages: LoggedMessage[];
}

type LaneMark = Explanation['marks'][number];

const quote = ({ post }: Journey) => `“${post.text}”`;

const markShowing = ({ post, showings }: Journey, node: string, tone: LaneMark['tone']): LaneMark[] => {
  const at = showings[node]?.at;
  return at === undefined ? [] : [{ node, at, label: post.text, tone }];
};

const markWriting = ({ post, startUs }: Journey): LaneMark => ({
  node: post.author,
  at: startUs,
  label: 'writes',
  tone: 'plain',
});

function describeFate(message: LoggedMessage | undefined): string {
  const end = message?.end;
  if (!end) return 'was still on its way';
  if (end.type === 'delivered') return 'was still held back';
  if (end.reason === 'cut') return 'had been stopped by a cut';
  return end.reason === 'lost' ? 'had been lost on its way' : 'had arrived during a crash';
}

/** Says why a server lacks a post now. */
const describeAbsence = (journey: Journey, node: string) =>
  describeFate(journey.arrivals[node] ?? journey.firstTries[node]);

const listTries = (journey: Journey, node: string) => [journey.firstTries[node], journey.arrivals[node]];

export function toExplanation({ text, marks, messages }: Account): Explanation {
  const drawn = [...new Set(messages)].filter((message) => message !== undefined);
  return {
    text,
    marks,
    entries: listEntries(drawn),
    omitsRepeats: drawn.some(({ sent, end }) => end?.type === 'dropped' && 'posts' in Object(sent.body)),
  };
}

/** Returns functions that each describe the present moment. */
export function createExplainer({ users, nameServer: name }: Story, params: ChatParams) {
  const { order, coordinator, deadlineUs } = params;
  const noAnswer = (server: string) => `${users[server]} had no answer after ${formatDuration(deadlineUs)}.`;
  const listRequests = (journey: Journey) => (hasCoordinator(params) ? listTries(journey, coordinator) : []);
  const getSwapNote = (): string => {
    if (order === 'causal') return ' Causal order allows that.';
    if (order === 'eventual') return ' Sorting repairs that once it arrives.';
    return hasCoordinator(params) ? ' This design doesn’t wait for a missing number.' : '';
  };
  function describeMissingCause(journey: Journey, cause: Journey, node: string): string {
    const { author } = journey.post;
    const verb = cause.post.author === author ? 'wrote' : 'saw';
    return `${users[author]} ${verb} ${quote(cause)}, then wrote ${quote(journey)}. The first ${describeAbsence(cause, node)}`;
  }

  return {
    explainEarly(journey: Journey, cause: Journey, node: string): Account {
      const { author } = journey.post;
      return {
        text: `${describeMissingCause(journey, cause, node)}, but ${name(node)} showed the second anyway.`,
        messages: [cause.arrivals[author], cause.firstTries[node], journey.arrivals[node]],
        marks: [markWriting(journey), ...markShowing(journey, node, 'harm')],
      };
    },

    /** @param witness The server that showed `other` first. */
    explainSwap(journey: Journey, other: Journey, node: string, witness: string, isHarm: boolean): Account {
      return {
        text: `${name(witness)} showed ${quote(other)} first. ${name(node)} showed ${quote(journey)} first, because ${quote(other)} ${describeAbsence(other, node)}.${getSwapNote()}`,
        messages: [
          other.firstTries[node],
          other.arrivals[witness],
          journey.arrivals[node],
          journey.firstTries[witness],
        ],
        marks: [
          ...markShowing(other, witness, 'stored'),
          ...markShowing(journey, node, isHarm ? 'harm' : 'stored'),
        ],
      };
    },

    explainHold(journey: Journey, missing: Journey, node: string, at: Micros): Account {
      // A text begins with its round's number, so “a lower number” would seem to mean that.
      const text =
        order === 'causal'
          ? `${describeMissingCause(journey, missing, node)}, so ${name(node)} held the second back.`
          : `${name(node)} held ${quote(journey)} back. ${name(coordinator)} had put ${quote(missing)} before it, and that message ${describeAbsence(missing, node)}.`;
      return {
        text,
        messages: [
          order === 'causal' ? missing.arrivals[journey.post.author] : undefined,
          missing.firstTries[node],
          journey.arrivals[node],
          ...listRequests(journey),
        ],
        marks: [{ node, at, label: 'held back', tone: 'waiting' }],
      };
    },

    /** @param node A server that lacks the post. */
    explainDelay(journey: Journey, node: string): Account {
      const { author } = journey.post;
      const marks = [markWriting(journey)];
      if (journey.answeredUs !== null)
        return {
          text: `${name(node)} still lacked ${quote(journey)}, which ${describeAbsence(journey, node)}.`,
          messages: [...listRequests(journey), journey.firstTries[node]],
          marks,
        };
      const obstacle = journey.arrivals[coordinator]
        ? 'which was full. That is this simulation’s limit'
        : `and ${describeAbsence(journey, coordinator)}`;
      const reason = journey.showings[coordinator]
        ? `${name(coordinator)} had ${quote(journey)}, but its answer ${describeAbsence(journey, author)}`
        : `${quote(journey)} must go through ${name(coordinator)}, ${obstacle}`;
      return {
        text: `${noAnswer(author)} ${reason}.`,
        messages: [...listRequests(journey), journey.firstTries[author]],
        marks,
      };
    },

    /** Says that the red post on the stage is not the one that is explained. */
    addContrast: (journey: Journey, account: Account, early: ChatPost): Account => ({
      ...account,
      text: `${account.text} ${quote(journey)} wasn’t too early, but “${early.text}” was.`,
    }),

    /** @param hold What was said when the server held the post back. */
    explainRelease(journey: Journey, hold: Account, node: string): Account {
      const heldUs = Number(journey.showings[node]?.at) - Number(journey.arrivals[node]?.end?.at);
      return {
        text: `${hold.text} The wait ended after ${formatDuration(heldUs)}.`,
        messages: hold.messages,
        marks: [...hold.marks, ...markShowing(journey, node, 'ok')],
      };
    },

    explainArrival(journey: Journey, overtakerCount: number): Account {
      const { post, startUs, showings, answeredUs } = journey;
      const nodes = Object.keys(showings);
      const lastUs = Math.max(...Object.values(showings).map(({ at }) => at));
      const ending = `It was on every screen after ${formatDuration(lastUs - startUs)}.`;
      const waitUs = (answeredUs ?? startUs) - startUs;
      const wait = waitUs > 0 ? `waited ${formatDuration(waitUs)} for ${name(coordinator)}` : 'didn’t wait';
      const sentences = [
        `${users[post.author]} sent ${quote(journey)}, and ${wait}.`,
        Object.values(journey.firstTries).some(({ end }) => end?.type === 'dropped') && 'A first try failed.',
        overtakerCount > 0 && `${formatCount(overtakerCount, 'later message')} overtook it.`,
        nodes.length > 1 ? ending : 'It is in the only copy.',
      ];
      return {
        text: sentences.filter(Boolean).join(' '),
        messages: Object.keys(users).flatMap((node) => listTries(journey, node)),
        marks: [
          markWriting(journey),
          ...nodes.flatMap((node) =>
            showings[node]?.at === startUs ? [] : markShowing(journey, node, 'ok'),
          ),
        ],
      };
    },

    /** @param missing A post from before the read that it lacks. */
    explainRead(
      { server, startUs, messages }: Read,
      endUs: Micros,
      missing: Journey | undefined,
      isStale: boolean,
    ): Account {
      const source = messages.length > 0 ? coordinator : server;
      const wait =
        messages.length > 0
          ? `waited ${formatDuration(endUs - startUs)} to read the only copy`
          : 'read his server’s copy at once';
      const start = `${users[server]} ${wait}.`;
      const mark = (label: string, tone: LaneMark['tone']): LaneMark => ({
        node: server,
        at: endUs,
        label,
        tone,
      });
      if (!missing)
        return { text: `${start} It had every saved message.`, messages, marks: [mark('up to date', 'ok')] };
      const { author } = missing.post;
      const text = isStale
        ? `${users[author]}’s ${quote(missing)} was already saved, but ${describeAbsence(missing, source)}.`
        : `It lacked ${quote(missing)}, but when he began, ${users[author]} hadn’t been told that it was saved.`;
      return {
        text: `${start} ${text}`,
        messages: [
          ...messages,
          ...listRequests(missing),
          missing.firstTries[source],
          missing.arrivals[author],
        ],
        marks: isStale
          ? [
              { node: author, at: missing.answeredUs ?? 0, label: 'saved', tone: 'stored' },
              mark('stale read', 'harm'),
            ]
          : [markWriting(missing), mark('reads', 'ok')],
      };
    },

    explainUnansweredRead: ({ server, startUs, messages }: Read): Account => ({
      text: `${noAnswer(server)} Only ${name(coordinator)} has a copy, and ${messages.length > 1 ? 'its answer' : 'the read'} ${describeFate(messages.at(-1))}.`,
      messages,
      marks: [{ node: server, at: startUs, label: 'reads', tone: 'waiting' }],
    }),

    explainRejection: (server: string, at: Micros, isDown: boolean): Account => ({
      text: isDown
        ? `${name(server)} was down, so ${users[server]} could do nothing.`
        : `${name(server)} took no more, because ${MAX_BACKLOG} messages were unconfirmed. That is this simulation’s limit.`,
      messages: [],
      marks: [{ node: server, at, label: isDown ? 'down' : 'full', tone: 'waiting' }],
    }),
  };
}
