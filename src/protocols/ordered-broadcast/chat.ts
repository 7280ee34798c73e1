/** A replicated chat with reads and writes. The `order` parameter selects the consistency model. */

import { checkSequential } from '#/engine/checkers';
import type { ProtocolModule } from '#/engine/contracts/module';
import { withConsistencyChecker } from '#/engine/results/consistency-checker';
import { defineProtocol } from '#/engine/sim';
import { chatScreen } from './chat-screen';
import { broadcastProtocol, orderedBroadcast } from './index';
import { chatLabels } from './labels';
import { dinnerScene } from './scenes/dinner';
import { chatSpec } from './spec';

const chatModule: ProtocolModule = {
  ...orderedBroadcast,
  protocol: defineProtocol({ ...broadcastProtocol, name: 'chat', roles: { screen: chatScreen } }),
  specs: { chat: chatSpec },
  labels: chatLabels,
  scenes: { dinner: dinnerScene },
  choices: { order: ['one copy', 'first is sequencer', 'causal', 'eventual', 'arrival'] },
  history: { object: 'kv', initial: null },
};

export const chat = withConsistencyChecker(chatModule, { sequential: checkSequential });
