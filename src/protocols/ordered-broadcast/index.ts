/** Servers broadcast posts and deliver them unordered, in causal order, or in total order. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol, type Protocol } from '#/engine/sim';
import { broadcastLabels } from './labels';
import { conversationScene } from './scenes/conversation';
import { quizScene } from './scenes/quiz';
import { screen } from './screen';
import { conversationSpec, quizSpec } from './spec';
import { type BroadcastDisk, type BroadcastMessages, type BroadcastParams, DELIVERY_ORDERS } from './types';

export const broadcastProtocol: Protocol<BroadcastMessages, BroadcastParams, BroadcastDisk> = {
  name: 'ordered-broadcast',
  roles: { screen },
  assumes: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'heal', 'pause', 'resume', 'slow'],
  params: { order: 'arrival', holdsBack: true, replyUs: 2_000_000, resendUs: 500_000 },
  configKeys: ['autoReply'],
};

export const orderedBroadcast: ProtocolModule = {
  protocol: defineProtocol(broadcastProtocol),
  specs: { winners: quizSpec, conversation: conversationSpec },
  labels: broadcastLabels,
  scenes: { quiz: quizScene, conversation: conversationScene },
  limitations: [
    'Only the server that broadcast a message sends it again. The others don’t pass it on.',
    'No other server takes over when the sequencer is down or cut off.',
  ],
  choices: { order: DELIVERY_ORDERS },
};
