/** Servers that show posts: as they arrive, in one order for all, or never a reply before the post it replies to. */

import { of } from '../by-role';
import type { ProtocolModule } from '../module';
import { causesFirst, oneOrder } from './judge';
import { ORDERS } from './order';
import { type Post, postsAt } from './post';
import { screen } from './screen';
import { conversation, winners } from './tell';

export const posts: ProtocolModule = {
  protocol: {
    name: 'posts',
    roles: { screen },
    // What is lost is not sent again.
    assumes: ['hold', 'release', 'delay', 'duplicate', 'pause', 'resume', 'slow'],
    params: { order: 'as it arrives', replyUs: 2_000_000 },
  },
  observers: {
    /** "Oslo: Ann, Ben; Lisbon: Ben, Ann". */
    shown: (view) =>
      of(view, 'screen')
        .map(
          (node) =>
            `${node.id}: ${
              postsAt(node)
                .map(({ text }) => text)
                .join(', ') || 'nothing'
            }`,
        )
        .join('; '),
  },
  tellers: { winners, conversation },
  token: ({ body }) => (body as unknown as Post).text,
  laneWords: {
    // What was posted stands beside it, as what is new on the screen.
    call: ({ f }) => (f === 'post' ? 'writes' : f),
    change: ({ key, value }) =>
      key === 'screen' ? ((value as unknown as Post[]).at(-1)?.text ?? null) : null,
  },
  properties: { 'all screens show one order': oneOrder, 'no reply comes first': causesFirst },
  leavesOut: [
    'What gets lost isn’t sent again, and a server that crashes forgets what it held back.',
    'Nobody takes over when the server that sets the order is down or cut off.',
  ],
  choices: { order: ORDERS },
};
