/** What a scenario begins with, unless it says otherwise: how messages look, what can go wrong, and how a run is summed up. */

import { faults, toMessages } from '#/course/author';

export const chat = {
  protocol: 'chat',
  faults: faults(toMessages, 'set'),
  kinds: {
    post: { short: 'MSG', shape: 'square', words: 'message' },
    request: { short: 'NEW', shape: 'square', words: 'new message' },
    saved: { short: 'OK', shape: 'circle', words: 'confirmation' },
    look: { short: '?', shape: 'hexagon', words: 'request for the chat' },
    chat: { short: 'CHAT', shape: 'circle', words: 'chat' },
  },
  observe: 'shown',
} as const;

export const posts = {
  protocol: 'posts',
  faults: faults(toMessages, 'set', 'invoke'),
  kinds: {
    post: { short: 'BUZZ', shape: 'diamond', words: 'buzz' },
    request: { short: 'NO?', shape: 'square', words: 'request for a number' },
  },
  observe: 'shown',
} as const;
