import { defineTimeline, ms } from '#/course/author';
import { hasCounted, isBroken, isSaved, logs } from './conditions';

/** Shows the true order of the three steps with their timestamps, and which of them the backup takes. */
export default defineTimeline({
  lanes: { shop: 'Shop', payment: 'Payment', kitchen: 'Kitchen' },
  untilUs: 1_230 * ms,
  arrows: [{ on: { type: 'sent', kind: 'job' }, isDeciding: true }],
  bars: [],
  marks: ['shop', 'payment', 'kitchen'].flatMap((node) => {
    const on = logs(node);
    return [
      { on, label: '{l:ms}: in backup', tone: 'harm', when: [isSaved(node), isBroken] },
      { on, label: '{l:ms} + {c}: in backup', tone: 'stored', when: [isSaved(node), hasCounted(node)] },
      { on, label: '{l:ms}: in backup', tone: 'stored', when: [isSaved(node)] },
      { on, label: '{l:ms} + {c}: left out', when: [hasCounted(node)] },
      { on, label: '{l:ms}: left out' },
    ] as const;
  }),
});
