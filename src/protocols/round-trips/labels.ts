/** The words for the messages, operations, disk writes and timers of loading a menu. */

import { defineLabels, reply, WORK } from '#/engine/contracts/labels';
import type { MenuMessages } from './roles';

export const menuLabels = defineLabels<MenuMessages>({
  title: 'Round trips',
  messages: { request: 'request', answer: reply('answer') },
  operations: { 'open the menu': 'request for the menu' },
  writes: {},
  timers: { request: WORK },
});
