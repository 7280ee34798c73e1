/** A replicated chat with reads and writes. The `order` parameter selects the consistency model. */

import { defineProtocol } from '#/sim';
import type { ProtocolModule } from '../module';
import { asMessage } from '../selectors';
import type { Summarizer } from '../summarizer';
import { chatProperties, findMissingCause, findOrderConflict, findStaleRead } from './anomalies';
import { addSpaces, chatScreen } from './chat-screen';
import { broadcastProtocol, orderedBroadcast } from './index';
import { type BroadcastMessages, getLatencyMs } from './types';

/** Reports the worst anomaly that a reader saw or, if there was none, the longest wait. */
const chatSummarizer: Summarizer = {
  outcomes: {
    quiet: { text: 'Nobody has looked at the chat yet.', tone: 'plain' },
    waiting: { text: '{waits} is waiting to see the chat.', tone: 'waiting' },
    'answer alone': { text: '{reader} saw “{answer}” without “{missing}”.', tone: 'bad' },
    'two orders': { text: '{one} saw “{first}” first, {other} saw “{second}” first.', tone: 'bad' },
    'old chat': { text: '{reader} saw an old chat, without “{missing}”.', tone: 'apart' },
    'no surprise': { text: 'No surprise, but {slow} waited {waited} ms.', tone: 'good' },
    'no surprise, no wait': { text: 'No surprise this time, and nobody waited to look.', tone: 'good' },
  },
  summarize({ operations }) {
    const reads = operations.filter(({ f }) => f === 'get');
    const completedReads = reads.filter(({ outcome }) => outcome === 'ok');
    const [slowest] = [...completedReads].sort((a, b) => getLatencyMs(b) - getLatencyMs(a));
    const waitedMs = slowest ? getLatencyMs(slowest) : 0;
    const [missingCause, orderConflict, staleRead] = [
      findMissingCause(operations),
      findOrderConflict(operations),
      findStaleRead(operations),
    ];
    const numbers = {
      waited: waitedMs,
      slow: slowest?.node ?? '',
      /** The latency of the slowest write. */
      wrote: Math.max(0, ...operations.filter(({ f }) => f === 'append').map(getLatencyMs)),
      waits: reads.find(({ outcome }) => outcome === 'open')?.node ?? '',
      reader: missingCause?.reader ?? staleRead?.reader ?? '',
      missing: missingCause?.missing ?? staleRead?.missing ?? '',
      answer: missingCause?.answer ?? '',
      one: orderConflict?.readers[0] ?? '',
      other: orderConflict?.readers[1] ?? '',
      first: orderConflict?.posts[0] ?? '',
      second: orderConflict?.posts[1] ?? '',
      surprises: [missingCause, orderConflict, staleRead].filter((anomaly) => anomaly !== null).length,
    };
    if (missingCause) return { outcome: 'answer alone', numbers };
    if (orderConflict) return { outcome: 'two orders', numbers };
    if (staleRead) return { outcome: 'old chat', numbers };
    if (numbers.waits) return { outcome: 'waiting', numbers };
    if (completedReads.length === 0) return { outcome: 'quiet', numbers };
    return { outcome: waitedMs > 0 ? 'no surprise' : 'no surprise, no wait', numbers };
  },
};

export const chat: ProtocolModule = {
  ...orderedBroadcast,
  protocol: defineProtocol({ ...broadcastProtocol, name: 'chat', roles: { screen: chatScreen } }),
  summarizers: { chatting: chatSummarizer },
  formatMessage: (message) => {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    if (kind === 'look') return 'look';
    if ('post' in body) return body.post.text;
    return 'text' in body ? addSpaces(body.text ?? 'nothing') : null;
  },
  laneLabels: {
    call: ({ f, value }, seen) =>
      f === 'get'
        ? seen?.as === 'value'
          ? `sees ${addSpaces(String(seen.value ?? 'nothing'))}`
          : 'looks'
        : `writes ${String(value)}`,
  },
  properties: chatProperties,
  choices: { order: ['one copy', 'by the first', 'causes first', 'as it arrives'] },
  history: { object: 'kv', initial: null },
};
