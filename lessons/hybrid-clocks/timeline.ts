import { defineTimeline, ms, run } from '#/course/author';
import { isBroken } from './conditions';

const line = { type: 'persisted', key: 'log' } as const;

/** Shows the true order of the three steps with their timestamps, and which of them the backup takes. */
export default defineTimeline({
  lanes: { shop: 'Shop', payment: 'Payment', kitchen: 'Kitchen' },
  untilUs: 1_230 * ms,
  arrows: [{ on: { type: 'sent', kind: 'job' }, isDeciding: true }],
  bars: [],
  marks: ['shop', 'payment', 'kitchen'].flatMap((node) => {
    const on = { ...line, node };
    const isSaved = run.counts(`saved of ${node}`, 1);
    const hasCounted = run.counts(`count of ${node}`, { atLeast: 1 });
    return [
      { on, label: '{l:ms}: in backup', tone: 'harm', when: [isSaved, isBroken] },
      { on, label: '{l:ms} + {c}: in backup', tone: 'stored', when: [isSaved, hasCounted] },
      { on, label: '{l:ms}: in backup', tone: 'stored', when: [isSaved] },
      { on, label: '{l:ms} + {c}: left out', when: [hasCounted] },
      { on, label: '{l:ms}: left out' },
    ] as const;
  }),
});
