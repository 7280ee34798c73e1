/**
 * The Byzantine generals problem with one traitor (Lamport, Shostak and Pease, 1982). The order is to pay or
 * not to pay.
 */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol } from '#/engine/sim';
import { generalsLabels } from './labels';
import {
  COMMANDER_LIES,
  commander,
  type GeneralsDisk,
  type GeneralsMessages,
  type GeneralsParams,
  LIEUTENANT_LIES,
  lieutenant,
  TIE_BREAKS,
} from './roles';
import { createGeneralsScene, threeGeneralsScene } from './scene';
import { paymentSpec } from './spec';

export const generals: ProtocolModule = {
  protocol: defineProtocol<GeneralsMessages, GeneralsParams, GeneralsDisk>({
    name: 'generals',
    roles: { commander, lieutenant },
    // Rounds are synchronous: a lost or late message makes its sender count as a traitor.
    assumes: ['duplicate'],
    params: {
      hasFourthServer: false,
      signed: false,
      commanderLies: 'nobody',
      lieutenantLies: 'nobody',
      tieBreak: 'follow the commander',
      roundUs: 50_000,
    },
  }),
  labels: generalsLabels,
  scenes: {
    generals: createGeneralsScene(243),
    'tall-generals': createGeneralsScene(350),
    'three-generals': threeGeneralsScene,
  },
  specs: { payments: paymentSpec },
  limitations: [
    'Messages must arrive in time. A missing one counts as “don’t pay”.',
    'A liar lies to one other server. Two liars could do more.',
    'Nobody can steal a key and sign as somebody else.',
  ],
  choices: { commanderLies: COMMANDER_LIES, lieutenantLies: LIEUTENANT_LIES, tieBreak: TIE_BREAKS },
};
