/** Result sentences for the ordered broadcast scenarios. */

import type { NodeView, View } from '#/sim';
import { diskOf, nodesOf } from '../selectors';
import type { Summarizer } from '../summarizer';
import { findCausalViolation } from './properties';
import { type BroadcastDisk, getLatencyMs, getNodePosts, hasAllDependencies } from './types';

/** For the quiz show: each post is a player's name, and the first on a screen wins there. */
export const quizSummarizer: Summarizer = {
  outcomes: {
    nobody: { text: 'No screen shows a name yet.', tone: 'plain' },
    'some screens': { text: '{screen} shows {first} first. {empty} shows nobody yet.', tone: 'waiting' },
    apart: { text: '{each}.', tone: 'bad' },
    agreed: { text: 'All screens show {first} first.', tone: 'good' },
    'agreed, waited': {
      text: 'All screens show {first} first. {slow} waited {waited} ms.',
      tone: 'good',
    },
  },
  summarize({ view, operations }) {
    const screens = nodesOf(view, 'screen').map((node) => ({
      id: node.id,
      first: getNodePosts(node)[0]?.text ?? '',
    }));
    const nonEmpty = screens.filter(({ first }) => first !== '');
    const firstPosts = [...new Set(nonEmpty.map(({ first }) => first))];
    const [slowest] = [...operations].sort((a, b) => getLatencyMs(b) - getLatencyMs(a));
    const numbers = {
      winners: firstPosts.length,
      first: firstPosts[0] ?? 'nobody',
      screen: nonEmpty[0]?.id ?? '',
      empty: screens.find(({ first }) => first === '')?.id ?? '',
      each: nonEmpty.map(({ id, first }) => `${id} saw ${first} first`).join(', '),
      /** The player who waited longest to see their own post, and that wait in milliseconds. */
      slow: String(slowest?.value ?? ''),
      waited: slowest ? getLatencyMs(slowest) : 0,
    };
    if (firstPosts.length === 0) return { outcome: 'nobody', numbers };
    if (firstPosts.length > 1) return { outcome: 'apart', numbers };
    if (nonEmpty.length < screens.length) return { outcome: 'some screens', numbers };
    return { outcome: numbers.waited > 0 ? 'agreed, waited' : 'agreed', numbers };
  },
};

/** Returns whether a user sent a scripted reply that a missing post would have cancelled. */
const hasActedPrematurely = (node: NodeView): boolean => {
  const autoReply = diskOf<BroadcastDisk>(node).habit;
  return (
    autoReply?.unless !== undefined &&
    getNodePosts(node).some(({ by, text }) => by === node.id && text === autoReply.says)
  );
};

/** Finds the first screen that delivered a reply before its cause. */
const findMisorderedReply = (view: View) =>
  nodesOf(view, 'screen').flatMap((node) => {
    const post = findCausalViolation(getNodePosts(node));
    const hasCauseArrived = post !== undefined && hasAllDependencies(post, getNodePosts(node));
    return post ? [{ reader: node.id, answer: post.text, writer: post.by, hasCauseArrived }] : [];
  })[0];

/** Considers only links with constant latency. */
const getMaxLatencySeconds = ({ links }: View): number =>
  Math.max(0, ...links.map(({ rules: { latency } }) => (latency.profile === 'constant' ? latency.us : 0))) /
  1_000_000;

/** Reports whether anyone saw an answer before its question. */
export const conversationSummarizer: Summarizer = {
  outcomes: {
    'nothing written': { text: 'Nobody has written anything yet.', tone: 'plain' },
    talking: { text: '{last} wrote “{text}”', tone: 'waiting' },
    'answer alone': { text: '{reader} sees “{answer}” without its question.', tone: 'apart' },
    'question late': { text: '{reader} saw “{answer}” before its question.', tone: 'apart' },
    acted: { text: '{reader} saw “{answer}” without its question, and acted.', tone: 'bad' },
    'in order': { text: 'Everybody saw the question before the answer.', tone: 'good' },
  },
  summarize({ view }) {
    const nodes = nodesOf(view, 'screen');
    const lists = nodes.map(getNodePosts);
    const longest = lists.reduce((a, b) => (b.length > a.length ? b : a), []);
    const misordered = findMisorderedReply(view);
    const numbers = {
      posts: longest.length,
      slowest: getMaxLatencySeconds(view),
      last: longest.at(-1)?.by ?? '',
      text: longest.at(-1)?.text ?? '',
      misled: lists.filter((posts) => findCausalViolation(posts)).length,
      acted: nodes.filter(hasActedPrematurely).length,
      ...{
        reader: misordered?.reader ?? '',
        answer: misordered?.answer ?? '',
        writer: misordered?.writer ?? '',
      },
    };
    if (longest.length === 0) return { outcome: 'nothing written', numbers };
    if (numbers.acted > 0) return { outcome: 'acted', numbers };
    if (misordered)
      return { outcome: misordered.hasCauseArrived ? 'question late' : 'answer alone', numbers };
    const isOver = view.messages.length === 0 && lists.every((posts) => posts.length === longest.length);
    return { outcome: isOver && longest.length > 2 ? 'in order' : 'talking', numbers };
  },
};
