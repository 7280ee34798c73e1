/** The words for the messages, operations, disk writes and timers of the broadcast protocols. */

import { defineLabels, fitMessage, formatOperand, type LabelTables, reply } from '#/engine/contracts/labels';
import type { Json } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { addSpacesBetweenPosts } from './chat-screen';
import { formatPost } from './posts';
import type { BroadcastDisk, BroadcastMessages } from './types';

const formatRequest = (body: BroadcastMessages['request']) => ('post' in body ? body.post.text : body.text);

/** Splits the reply's wire format, which is the one string that the checkers model: each post ends in punctuation. */
function formatChat({ text }: BroadcastMessages['readReply']): string {
  const posts = text?.match(/[^.?!]+[.?!]*/g) ?? [];
  return fitMessage(posts.join(' ') || 'empty chat', formatCount(posts.length, 'message'));
}

const shared: Pick<LabelTables<BroadcastMessages, BroadcastDisk>, 'messages' | 'writes' | 'timers'> = {
  messages: {
    post: { noun: 'message', text: formatPost },
    request: { noun: 'new message', text: formatRequest },
    received: reply('acknowledgement', 'ack'),
    saved: reply('confirmation', 'saved'),
    read: 'read',
    readReply: reply('chat', formatChat),
  },
  writes: {
    // The whole screen is written, and its last post is the new one.
    screen: (posts) => `shows ${formatOperand(posts.at(-1)?.text)}`,
    postCount: 'counts its message',
    autoReply: 'saves its reply',
  },
  timers: { 'auto-reply': 'auto-reply timer', resend: 'retry timer' },
};

const formatPostCall = (text: Json): string => `post ${formatOperand(text)}`;

export const broadcastLabels = defineLabels<BroadcastMessages, BroadcastDisk>({
  title: 'Ordered broadcast',
  icons: { screen: 'phone', Oslo: 'browser', Lisbon: 'browser' },
  ...shared,
  messages: { ...shared.messages, request: { noun: 'request to the sequencer', text: formatRequest } },
  operations: { post: formatPostCall, buzz: (player) => `buzz by ${String(player)}` },
  lanes: {
    // Omits the post's text, which the `change` label below already shows.
    call: ({ f }) => (f === 'post' ? 'writes' : f),
  },
});

export const chatLabels = defineLabels<BroadcastMessages, BroadcastDisk>({
  title: 'Chat',
  icons: { screen: 'phone' },
  ...shared,
  operations: { append: formatPostCall, get: 'read' },
  lanes: {
    call({ f, value }, observation) {
      if (f !== 'get') return `${observation?.as === 'value' ? 'wrote' : 'writes'} ${String(value)}`;
      if (observation?.as !== 'value') return 'reads';
      return `sees ${addSpacesBetweenPosts(String(observation.value ?? 'nothing'))}`;
    },
  },
});
