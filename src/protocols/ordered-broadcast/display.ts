/** The cards of the screens: the posts in the order of delivery, with each anomaly marked. */

import {
  type Display,
  type DisplayRun,
  type Field,
  fields,
  fitMessage,
  type Item,
  list,
  meter,
} from '#/engine/contracts/display';
import { asMessage } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { formatCount, formatDuration } from '#/engine/text';
import { findMissingCause, findOrderConflict, findStaleRead, getReads } from './anomalies';
import { getHeldPosts, getNodePosts } from './posts';
import { findMissingPosts, getScreenHistory } from './spec';
import type { BroadcastMessages, Post } from './types';

function isSequencer({ id }: NodeView, { view, params }: DisplayRun): boolean {
  if (params.order === 'first is sequencer') return id === view.nodes[0]?.id;
  return params.order === 'last is sequencer' && id === view.nodes.at(-1)?.id;
}

function toBubble(node: NodeView, { author, text }: Pick<Post, 'author' | 'text'>, { getName }: DisplayRun) {
  const isOwn = author === node.id;
  return { text, isOwn, note: isOwn ? undefined : getName(author) };
}

/** Lists the posts that a screen holds back, and those that it will never get. */
function getUndelivered(node: NodeView, { history, mark }: DisplayRun): readonly Item[] {
  const heldBack = getHeldPosts(node).map(({ text }) => text);
  const lost = findMissingPosts(history, node).filter((post) => mark(post, false));
  return [...new Set([...heldBack, ...lost.map(({ value }) => value.text)])].map((text) => ({
    text,
    note: heldBack.includes(text) ? 'held back' : 'lost',
    status: mark(
      lost.filter(({ value }) => value.text === text),
      'waiting',
    ),
  }));
}

const getStates = ({ id }: NodeView, { history }: DisplayRun) =>
  getScreenHistory(history).filter(({ node }) => node === id);

const formatMessage: Display['formatMessage'] = (message) => {
  const { kind, body } = asMessage<BroadcastMessages>(message);
  switch (kind) {
    case 'post':
      return body.position === undefined ? body.text : `${body.position + 1}. ${body.text}`;
    case 'request':
      return 'post' in body ? body.post.text : body.text;
    case 'received':
      return 'ack';
    case 'saved':
      return 'saved';
    case 'read':
      return 'read';
    case 'readReply': {
      const texts = body.text?.match(/[^.?!]+[.?!]*/g) ?? [];
      return fitMessage(texts.join(' ') || 'empty chat', formatCount(texts.length, 'message'));
    }
  }
};

export const quizDisplay: Display = {
  cards: {
    screen(node, run) {
      const posts = getNodePosts(node);
      const winner = posts[0]?.text;
      const [dissent] = run.view.nodes.flatMap((other) => {
        const first = getNodePosts(other)[0]?.text;
        return winner && first && first !== winner ? `${run.getName(other.id)} has ${first} first` : [];
      });
      const status = run.mark(getStates(node, run), 'plain' as const);
      const undelivered = getUndelivered(node, run);
      const own = node.open && String(node.open.value);
      const items: Item[] = [
        ...posts.map(
          ({ text }, i): Item => ({ text: `${i + 1}. ${text}`, status: i === 0 ? status : 'plain' }),
        ),
        ...undelivered,
      ];
      if (own && !undelivered.some(({ text }) => text === own))
        items.push({ text: own, note: 'not ordered yet', status: 'waiting' });
      const isLeader = isSequencer(node, run);
      return {
        icon: 'browser',
        role: isLeader ? 'sequencer' : 'screen',
        isLeader,
        width: 230,
        narrowWidth: 190,
        views: [
          list({ label: 'buzzes, in order', rows: 2, items, emptyText: 'no buzz yet' }),
          fields([
            { label: 'winner', value: winner ?? '–', status, isLarge: true },
            { label: '', value: dissent ?? '', status },
          ]),
        ],
      };
    },
  },
  groundTruth({ history }) {
    const items = history.operations.map(({ value, invokedAt }) => ({
      text: String(value),
      note: `pressed at ${formatDuration(invokedAt)}`,
    }));
    return { width: 190, narrowWidth: 172, views: [list({ rows: 2, items, emptyText: 'no buzz yet' })] };
  },
  formatMessage,
};

/** The conversation has a scene. Its pictures take only their lanes' icon and the messages' wording from here. */
export const conversationDisplay: Display = {
  cards: { screen: () => ({ icon: 'phone', width: 190, views: [] }) },
  formatMessage,
};

/** Returns the anomalies in a reader's reads, the most serious first, each with the post that shows it. */
function getAnomalies({ id }: NodeView, { history: { operations } }: DisplayRun) {
  const cause = findMissingCause(operations, id);
  const conflict = findOrderConflict(operations, id);
  const stale = findStaleRead(operations, id);
  const misplaced = conflict?.posts[conflict.readers.indexOf(id)];
  return [
    ...(cause
      ? [{ reads: [cause.read], text: cause.answer, note: 'too early', summary: 'reply before question' }]
      : []),
    ...(conflict && misplaced
      ? [{ reads: conflict.reads, text: misplaced, note: 'out of order', summary: 'order differs' }]
      : []),
    ...(stale ? [{ reads: [stale.read], text: stale.missing, note: 'missed', summary: 'stale read' }] : []),
  ];
}

export const chatDisplay: Display = {
  cards: {
    screen(node, run) {
      const { params, view, history, now } = run;
      const isPrimary = params.order === 'one copy' && node.id === view.nodes[0]?.id;
      const hasReplica = params.order !== 'one copy' || isPrimary;
      const seen = getReads(history.operations).findLast(({ operation }) => operation.node === node.id);
      const anomalies = getAnomalies(node, run);
      const shown = hasReplica ? getNodePosts(node).map(({ text }) => text) : (seen?.posts ?? []);
      const undelivered = getUndelivered(node, run);
      const isLost = (text: string) =>
        undelivered.some((item) => item.text === text && item.status !== 'waiting');
      const pending = undelivered.filter(
        (post) => isLost(post.text) || !anomalies.some(({ text }) => text === post.text),
      );
      const bubbles = [...new Set([...shown, ...anomalies.map(({ text }) => text)])]
        .filter((text) => !isLost(text))
        .map((text): Item => {
          const author = history.operations.find(({ value }) => value === text)?.node ?? '';
          const anomaly = anomalies.find((other) => other.text === text);
          return {
            ...toBubble(node, { author, text }, run),
            ...(anomaly && { note: anomaly.note, status: run.mark(anomaly.reads, 'waiting') }),
          };
        });

      const read = history.requests.findLast((request) => request.node === node.id && request.f === 'get');
      const waitedUs = read ? (read.endedAt ?? now) - read.startedAt : 0;
      const hasFailed =
        read !== undefined && read.outcome !== 'ok' && (read.outcome !== 'open' || run.hasEnded);
      const calls = history.operations.filter((call) => call.node === node.id);
      const harmed = calls.find((call) => run.mark(call, false));
      const summary =
        anomalies[0]?.summary ?? (harmed && (harmed.f === 'get' ? 'impossible order' : 'message lost'));
      const verdict: Field = summary
        ? { label: '', value: summary, status: run.mark(calls, 'waiting') }
        : { label: seen ? 'saw no anomaly' : 'hasn’t seen the chat', value: '' };
      const isLeader = isPrimary || isSequencer(node, run);
      return {
        icon: 'phone',
        role: isPrimary ? 'only copy' : isLeader ? 'sequencer' : hasReplica ? 'replica' : 'no copy',
        isLeader,
        width: 184,
        narrowWidth: 168,
        views: [
          list({
            rows: 3,
            isChat: true,
            items: [...bubbles, ...pending],
            emptyText: 'empty',
          }),
          fields([verdict], { isOptional: true }),
          meter({
            label: 'read latency',
            text: hasFailed ? 'no reply' : read ? formatDuration(waitedUs) : '–',
            value: waitedUs,
            max: 350_000,
            status: hasFailed || waitedUs > 0 ? 'waiting' : 'plain',
          }),
        ],
      };
    },
  },
  formatMessage,
};
