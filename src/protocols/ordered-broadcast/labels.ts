/** The words for the messages, operations, disk writes and timers of the broadcast protocols. */

import { defineLabels, formatOperand, type LabelTables, reply } from '#/engine/contracts/labels';
import type { Json } from '#/engine/sim';
import { addSpacesBetweenPosts } from './chat-screen';
import type { BroadcastDisk, BroadcastMessages, Post } from './types';

const shared: Pick<LabelTables<BroadcastMessages, BroadcastDisk>, 'messages' | 'writes' | 'timers'> = {
  messages: {
    post: 'message',
    request: 'new message',
    received: reply('acknowledgement'),
    saved: reply('confirmation'),
    read: 'read',
    readReply: reply('chat'),
  },
  writes: {
    // The whole screen is written, and its last post is the new one.
    screen: (posts) => `shows ${formatOperand(posts.at(-1)?.text)}`,
    postCount: 'counts its message',
    autoReply: 'saves its reply',
  },
  timers: { 'auto-reply': 'auto-reply timer', resend: 'retry timer' },
};

const formatPost = (text: Json): string => `post ${formatOperand(text)}`;

export const broadcastLabels = defineLabels<BroadcastMessages, BroadcastDisk>({
  title: 'Ordered broadcast',
  ...shared,
  messages: { ...shared.messages, request: 'request to the sequencer' },
  operations: { post: formatPost, buzz: (player) => `buzz by ${String(player)}` },
  lanes: {
    // Omits the post's text, which the `change` label below already shows.
    call: ({ f }) => (f === 'post' ? 'writes' : f),
    change: ({ key, value }) => (key === 'screen' ? ((value as readonly Post[]).at(-1)?.text ?? null) : null),
  },
});

export const chatLabels = defineLabels<BroadcastMessages, BroadcastDisk>({
  title: 'Chat',
  ...shared,
  operations: { append: formatPost, get: 'read' },
  lanes: {
    call({ f, value }, observation) {
      if (f !== 'get') return `writes ${String(value)}`;
      if (observation?.as !== 'value') return 'reads';
      return `sees ${addSpacesBetweenPosts(String(observation.value ?? 'nothing'))}`;
    },
  },
});
