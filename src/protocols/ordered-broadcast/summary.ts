/** Result sentences for the ordered broadcast scenarios. */

import type { NodeView, OperationRecord, View } from '#/sim';
import { getNodeDisk, getRoleNodes } from '../selectors';
import type { Summarizer } from '../summarizer';
import { getNodePosts, hasAllDependencies } from './posts';
import { findCausalViolation } from './properties';
import type { BroadcastDisk } from './types';

/**
 * For the quiz-show scenario. Each post is a player's name, and the first post on a screen is the winner
 * there.
 */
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
    const screens = getRoleNodes(view, 'screen').map((node) => ({
      id: node.id,
      first: getNodePosts(node)[0]?.text ?? '',
    }));
    const nonEmptyScreens = screens.filter(({ first }) => first !== '');
    const firstPosts = [...new Set(nonEmptyScreens.map(({ first }) => first))];
    const [slowest] = [...operations].sort((a, b) => getLatencyMs(b) - getLatencyMs(a));
    const values = {
      winners: firstPosts.length,
      first: firstPosts[0] ?? 'nobody',
      screen: nonEmptyScreens[0]?.id ?? '',
      empty: screens.find(({ first }) => first === '')?.id ?? '',
      each: nonEmptyScreens.map(({ id, first }) => `${id} saw ${first} first`).join(', '),
      /** The player who waited longest to see their own post, and that wait in milliseconds. */
      slow: String(slowest?.value ?? ''),
      waited: slowest ? getLatencyMs(slowest) : 0,
    };
    if (firstPosts.length === 0) return { outcome: 'nobody', values };
    if (firstPosts.length > 1) return { outcome: 'apart', values };
    if (nonEmptyScreens.length < screens.length) return { outcome: 'some screens', values };
    return { outcome: values.waited > 0 ? 'agreed, waited' : 'agreed', values };
  },
};

/** Returns whether a node sent its scripted reply because the post that cancels it had not arrived yet. */
const hasActedPrematurely = (node: NodeView): boolean => {
  const autoReply = getNodeDisk<BroadcastDisk>(node).autoReply;
  return (
    autoReply?.unless !== undefined &&
    getNodePosts(node).some(({ author, text }) => author === node.id && text === autoReply.text)
  );
};

/** Finds the first screen that delivered a reply before its cause. */
const findMisorderedReply = (view: View) =>
  getRoleNodes(view, 'screen').flatMap((node) => {
    const post = findCausalViolation(getNodePosts(node));
    const hasCauseArrived = post !== undefined && hasAllDependencies(post, getNodePosts(node));
    return post ? [{ reader: node.id, answer: post.text, writer: post.author, hasCauseArrived }] : [];
  })[0];

/** Returns the highest latency among the links whose latency is constant. */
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
    const nodes = getRoleNodes(view, 'screen');
    const postsPerScreen = nodes.map(getNodePosts);
    const longestPostList = postsPerScreen.reduce((a, b) => (b.length > a.length ? b : a), []);
    const misordered = findMisorderedReply(view);
    const values = {
      posts: longestPostList.length,
      slowest: getMaxLatencySeconds(view),
      last: longestPostList.at(-1)?.author ?? '',
      text: longestPostList.at(-1)?.text ?? '',
      misorderedScreens: postsPerScreen.filter((posts) => findCausalViolation(posts)).length,
      acted: nodes.filter(hasActedPrematurely).length,
      ...{
        reader: misordered?.reader ?? '',
        answer: misordered?.answer ?? '',
        writer: misordered?.writer ?? '',
      },
    };
    if (longestPostList.length === 0) return { outcome: 'nothing written', values };
    if (values.acted > 0) return { outcome: 'acted', values };
    if (misordered) return { outcome: misordered.hasCauseArrived ? 'question late' : 'answer alone', values };
    const isConverged =
      view.messages.length === 0 && postsPerScreen.every((posts) => posts.length === longestPostList.length);
    return { outcome: isConverged && longestPostList.length > 2 ? 'in order' : 'talking', values };
  },
};

/** Returns how long an operation took, or 0 if it is still pending. */
export const getLatencyMs = ({ invokedAt, completedAt }: OperationRecord): number =>
  ((completedAt ?? invokedAt) - invokedAt) / 1000;
