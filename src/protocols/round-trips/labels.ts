/** The words for the messages, operations, disk writes and timers of loading a menu. */

import { defineLabels, reply, WORK } from '#/engine/contracts/labels';
import type { MenuMessages } from './roles';

const formatDishes = ({ from, count }: MenuMessages['request']) =>
  count === 1 ? `dish ${from}` : `${count} dishes`;

export const menuLabels = defineLabels<MenuMessages>({
  title: 'Round trips',
  icons: { phone: 'phone' },
  messages: {
    request: { noun: 'request', text: (range) => `get ${formatDishes(range)}` },
    answer: reply('answer', formatDishes),
  },
  operations: { 'open the menu': 'request for the menu' },
  writes: {},
  timers: { request: WORK, hedge: 'hedge timer' },
});
