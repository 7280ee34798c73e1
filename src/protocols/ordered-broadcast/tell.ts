/** Who was first, as each screen has it; and whether somebody read an answer without its question. */

import type { NodeView, OperationRecord, View } from '#/sim';
import { of } from '../by-role';
import type { Teller } from '../telling';
import { habitIn } from './habit';
import { tooEarly } from './judge';
import { follows, postsAt } from './post';

const waitMs = ({ invokedAt, completedAt }: OperationRecord): number =>
  ((completedAt ?? invokedAt) - invokedAt) / 1000;

/** Of a quiz show: each post is a name, and the first on a screen has won there. */
export const winners: Teller = {
  outcomes: {
    nobody: { says: 'No screen shows a name yet.', tone: 'plain' },
    'some screens': { says: '{screen} shows {first} first. {empty} shows nobody yet.', tone: 'waiting' },
    apart: { says: '{each}.', tone: 'bad' },
    agreed: { says: 'All screens show {first} first.', tone: 'good' },
    'agreed, waited': {
      says: 'All screens show {first} first. {slow} waited {waited} ms.',
      tone: 'good',
    },
  },
  read({ view, operations }) {
    const screens = of(view, 'screen').map((node) => ({ id: node.id, first: postsAt(node)[0]?.text ?? '' }));
    const shown = screens.filter(({ first }) => first !== '');
    const firsts = [...new Set(shown.map(({ first }) => first))];
    const [slowest] = [...operations].sort((a, b) => waitMs(b) - waitMs(a));
    const numbers = {
      winners: firsts.length,
      first: firsts[0] ?? 'nobody',
      screen: shown[0]?.id ?? '',
      empty: screens.find(({ first }) => first === '')?.id ?? '',
      each: shown.map(({ id, first }) => `${id} saw ${first} first`).join(', '),
      /** Whose own buzz took longest to come up on their own screen, in milliseconds. */
      slow: String(slowest?.value ?? ''),
      waited: slowest ? waitMs(slowest) : 0,
    };
    if (firsts.length === 0) return { outcome: 'nobody', numbers };
    if (firsts.length > 1) return { outcome: 'apart', numbers };
    if (shown.length < screens.length) return { outcome: 'some screens', numbers };
    return { outcome: numbers.waited > 0 ? 'agreed, waited' : 'agreed', numbers };
  },
};

/** Somebody who has done what they would not have done, had they seen everything. */
const rash = (node: NodeView): boolean => {
  const habit = habitIn(node.durable);
  return (
    habit?.unless !== undefined && postsAt(node).some(({ by, text }) => by === node.id && text === habit.says)
  );
};

/** The first screen that shows a reply too early. */
const misled = (view: View) =>
  of(view, 'screen').flatMap((node) => {
    const post = tooEarly(postsAt(node));
    const isThereNow = post !== undefined && follows(post, postsAt(node));
    return post ? [{ reader: node.id, answer: post.text, writer: post.by, isThereNow }] : [];
  })[0];

/** How long a message takes on the slowest link, in seconds, where links take always the same time. */
const slowestS = ({ links }: View): number =>
  Math.max(0, ...links.map(({ rules: { latency } }) => (latency.profile === 'constant' ? latency.us : 0))) /
  1_000_000;

/** Of a conversation. */
export const conversation: Teller = {
  outcomes: {
    'nothing written': { says: 'Nobody has written anything yet.', tone: 'plain' },
    talking: { says: '{last} wrote “{text}”', tone: 'waiting' },
    'answer alone': { says: '{reader} sees “{answer}” without its question.', tone: 'apart' },
    'question late': { says: '{reader} saw “{answer}” before its question.', tone: 'apart' },
    acted: { says: '{reader} saw “{answer}” without its question, and acted.', tone: 'bad' },
    'in order': { says: 'Everybody saw the question before the answer.', tone: 'good' },
  },
  read({ view }) {
    const nodes = of(view, 'screen');
    const lists = nodes.map(postsAt);
    const longest = lists.reduce((a, b) => (b.length > a.length ? b : a), []);
    const wrong = misled(view);
    const numbers = {
      posts: longest.length,
      slowest: slowestS(view),
      last: longest.at(-1)?.by ?? '',
      text: longest.at(-1)?.text ?? '',
      misled: lists.filter((posts) => tooEarly(posts)).length,
      acted: nodes.filter(rash).length,
      ...{ reader: wrong?.reader ?? '', answer: wrong?.answer ?? '', writer: wrong?.writer ?? '' },
    };
    if (longest.length === 0) return { outcome: 'nothing written', numbers };
    if (numbers.acted > 0) return { outcome: 'acted', numbers };
    if (wrong) return { outcome: wrong.isThereNow ? 'question late' : 'answer alone', numbers };
    const isOver = view.messages.length === 0 && lists.every((posts) => posts.length === longest.length);
    return { outcome: isOver && longest.length > 2 ? 'in order' : 'talking', numbers };
  },
};
