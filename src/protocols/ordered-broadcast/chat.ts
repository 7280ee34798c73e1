/** A replicated chat with reads and writes. The `order` parameter selects the consistency model. */

import { defineProtocol } from '#/sim';
import type { ProtocolModule } from '../module';
import { asMessage } from '../selectors';
import type { Summarizer } from '../summarizer';
import { chatProperties, findMissingCause, findOrderConflict, findStaleRead } from './anomalies';
import { addSpacesBetweenPosts, chatScreen } from './chat-screen';
import { broadcastProtocol, orderedBroadcast } from './index';
import { getLatencyMs } from './summary';
import type { BroadcastMessages } from './types';

/** Reports the worst anomaly that a reader saw or, if there was none, the longest wait. */
const chatSummarizer: Summarizer = {
  outcomes: {
    quiet: { text: 'Nobody has looked at the chat yet.', tone: 'plain' },
    waiting: { text: '{pendingReader} is waiting to see the chat.', tone: 'waiting' },
    'answer alone': { text: '{reader} saw “{answer}” without “{missing}”.', tone: 'bad' },
    'two orders': {
      text: '{firstReader} saw “{first}” first, {secondReader} saw “{second}” first.',
      tone: 'bad',
    },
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
    const values = {
      waited: waitedMs,
      slow: slowest?.node ?? '',
      /** The latency of the slowest write. */
      wrote: Math.max(0, ...operations.filter(({ f }) => f === 'append').map(getLatencyMs)),
      pendingReader: reads.find(({ outcome }) => outcome === 'open')?.node ?? '',
      reader: missingCause?.reader ?? staleRead?.reader ?? '',
      missing: missingCause?.missing ?? staleRead?.missing ?? '',
      answer: missingCause?.answer ?? '',
      firstReader: orderConflict?.readers[0] ?? '',
      secondReader: orderConflict?.readers[1] ?? '',
      first: orderConflict?.posts[0] ?? '',
      second: orderConflict?.posts[1] ?? '',
      surprises: [missingCause, orderConflict, staleRead].filter((anomaly) => anomaly !== null).length,
    };
    if (missingCause) return { outcome: 'answer alone', values };
    if (orderConflict) return { outcome: 'two orders', values };
    if (staleRead) return { outcome: 'old chat', values };
    if (values.pendingReader) return { outcome: 'waiting', values };
    if (completedReads.length === 0) return { outcome: 'quiet', values };
    return { outcome: waitedMs > 0 ? 'no surprise' : 'no surprise, no wait', values };
  },
};

export const chat: ProtocolModule = {
  ...orderedBroadcast,
  protocol: defineProtocol({ ...broadcastProtocol, name: 'chat', roles: { screen: chatScreen } }),
  summarizers: { chat: chatSummarizer },
  formatMessage: (message) => {
    const { kind, body } = asMessage<BroadcastMessages>(message);
    if (kind === 'read') return 'look';
    if ('post' in body) return body.post.text;
    return 'text' in body ? addSpacesBetweenPosts(body.text ?? 'nothing') : null;
  },
  laneLabels: {
    call: ({ f, value }, observation) =>
      f === 'get'
        ? observation?.as === 'value'
          ? `sees ${addSpacesBetweenPosts(String(observation.value ?? 'nothing'))}`
          : 'looks'
        : `writes ${String(value)}`,
  },
  properties: chatProperties,
  choices: { order: ['one copy', 'first is sequencer', 'causal', 'arrival'] },
  history: { object: 'kv', initial: null },
};
