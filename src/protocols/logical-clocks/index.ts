/** Servers log jobs and pass them on. Compares wall, Lamport and hybrid clocks for ordering the merged log. */

import type { ProtocolModule } from '#/engine/contracts/module';
import { defineProtocol } from '#/engine/sim';
import { backupScene } from './backup-scene';
import { counterScene } from './counter-scene';
import { clockLabels } from './labels';
import { mergedLogScene } from './scene';
import { createServer, type WriteLine } from './server';
import { backupSpec, mergedLogSpec } from './spec';
import {
  type ClockDisk,
  type ClockMessages,
  type ClockParams,
  COUNTER_RULES,
  SORT_KEYS,
  TIMESTAMP_MODES,
} from './types';

/** @param write Saves a line. After a restart, a server needs only its last one. */
export const createClockProtocol = (write: WriteLine) =>
  defineProtocol<ClockMessages, ClockParams, ClockDisk>({
    name: 'logical-clocks',
    roles: { server: createServer(write) },
    // Lost messages are not resent. That leaves fewer lines, but does not affect their order.
    assumes: [
      'drop',
      'hold',
      'release',
      'delay',
      'duplicate',
      'cut',
      'heal',
      'pause',
      'resume',
      'clock',
      'crash',
      'restart',
    ],
    params: { sort: 'clock', counterRule: 'larger', timestamps: 'none', backupUs: 0 },
    configKeys: ['task'],
  });

export const logicalClocks: ProtocolModule = {
  protocol: createClockProtocol((ctx, line) => ctx.append('log', line)),
  specs: { 'merged log': mergedLogSpec, backup: backupSpec },
  labels: clockLabels,
  scenes: { 'merged log': mergedLogScene, backup: backupScene, counter: counterScene },
  limitations: ['A lost message isn’t sent again, so the later steps of its job never happen.'],
  choices: { sort: SORT_KEYS, counterRule: COUNTER_RULES, timestamps: TIMESTAMP_MODES },
};
