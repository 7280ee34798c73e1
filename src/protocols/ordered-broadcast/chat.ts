/** One chat on several servers, at which people write and look. How much they agree on is one choice: the order. */

import type { ProtocolModule } from '../module';
import { posts } from './index';
import { chatScreen, spaced } from './looks';
import { promises } from './surprises';
import { chatting } from './tell-chat';

export const chat: ProtocolModule = {
  ...posts,
  protocol: { ...posts.protocol, name: 'chat', roles: { screen: chatScreen } },
  tellers: { chatting },
  token: ({ kind, body }) => {
    const { post, text } = body as { post?: { text: string }; text?: string | null };
    if (kind === 'look') return 'look';
    return post?.text ?? (text === undefined ? null : spaced(text ?? 'nothing'));
  },
  laneWords: {
    call: ({ f, value }, seen) =>
      f === 'get'
        ? seen?.as === 'value'
          ? `sees ${spaced(String(seen.value ?? 'nothing'))}`
          : 'looks'
        : `writes ${String(value)}`,
  },
  properties: promises,
  choices: { order: ['one copy', 'by the first', 'causes first', 'as it arrives'] },
  history: { object: 'kv', initial: null },
};
