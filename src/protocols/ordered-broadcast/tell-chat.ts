/** The worst surprise of those who looked at a chat, or how long they waited to be spared one. */

import type { OperationRecord } from '#/sim';
import type { Teller } from '../telling';
import { answerAlone, oldChat, twoOrders } from './surprises';

const waitMs = ({ invokedAt, completedAt }: OperationRecord): number =>
  ((completedAt ?? invokedAt) - invokedAt) / 1000;

export const chatting: Teller = {
  outcomes: {
    quiet: { says: 'Nobody has looked at the chat yet.', tone: 'plain' },
    waiting: { says: '{waits} is waiting to see the chat.', tone: 'waiting' },
    'answer alone': { says: '{reader} saw “{answer}” without “{missing}”.', tone: 'bad' },
    'two orders': { says: '{one} saw “{first}” first, {other} saw “{second}” first.', tone: 'bad' },
    'old chat': { says: '{reader} saw an old chat, without “{missing}”.', tone: 'apart' },
    'no surprise': { says: 'No surprise, but {slow} waited {waited} ms.', tone: 'good' },
    'no surprise, no wait': { says: 'No surprise this time, and nobody waited to look.', tone: 'good' },
  },
  read({ operations }) {
    const looks = operations.filter(({ f }) => f === 'get');
    const ended = looks.filter(({ outcome }) => outcome === 'ok');
    const [slowest] = [...ended].sort((a, b) => waitMs(b) - waitMs(a));
    const waited = slowest ? waitMs(slowest) : 0;
    const [alone, apart, old] = [answerAlone(operations), twoOrders(operations), oldChat(operations)];
    const numbers = {
      waited,
      slow: slowest?.node ?? '',
      /** How long the slowest message took to be sent. */
      wrote: Math.max(0, ...operations.filter(({ f }) => f === 'append').map(waitMs)),
      waits: looks.find(({ outcome }) => outcome === 'open')?.node ?? '',
      reader: alone?.reader ?? old?.reader ?? '',
      missing: alone?.missing ?? old?.missing ?? '',
      answer: alone?.answer ?? '',
      ...{ one: apart?.readers[0] ?? '', other: apart?.readers[1] ?? '' },
      ...{ first: apart?.posts[0] ?? '', second: apart?.posts[1] ?? '' },
      surprises: [alone, apart, old].filter((surprise) => surprise !== null).length,
    };
    if (alone) return { outcome: 'answer alone', numbers };
    if (apart) return { outcome: 'two orders', numbers };
    if (old) return { outcome: 'old chat', numbers };
    if (numbers.waits) return { outcome: 'waiting', numbers };
    if (ended.length === 0) return { outcome: 'quiet', numbers };
    return { outcome: waited > 0 ? 'no surprise' : 'no surprise, no wait', numbers };
  },
};
