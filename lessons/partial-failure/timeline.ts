import { defineTimeline, ms } from '#/course/author';
import { SERVERS, timeoutOf } from './conditions';

const answer = { type: 'sent', kind: 'answer' } as const;
const verdict = { type: 'persisted', key: 'verdicts' } as const;

/** Shows that the monitor's verdict follows from its missed answers alone, whether or not the server is running. */
const timeline = defineTimeline({
  lanes: { A: 'A', monitor: 'Monitor', B: 'B', C: 'C' },
  untilUs: 2050 * ms,
  arrows: [{ on: { type: 'sent', kind: 'question' } }, { on: answer, label: '' }],
  bars: SERVERS.flatMap((node) =>
    (['started', 'restarted', 'resumed'] as const).map((type) => ({
      from: { type, node },
      until: [{ type: 'crashed' }, { type: 'paused' }],
      label: 'running',
      tone: 'ok',
    })),
  ),
  marks: [
    { on: { ...verdict, contains: 'dead' }, label: '“{peer} is dead”', tone: 'stored' },
    { on: verdict, label: '“{peer} is back”', tone: 'ok' },
    ...SERVERS.map(
      (server) => ({ on: timeoutOf(server), label: `misses ${server}`, tone: 'waiting' }) as const,
    ),
  ],
});

/** With a mark, each heartbeat keeps its arrow. */
export default defineTimeline({
  ...timeline,
  marks: [...timeline.marks, { on: answer, label: '♥', tone: 'ok' }],
});

/** For a run with too many heartbeats to draw each. */
export const longTimeline = defineTimeline({
  ...timeline,
  untilUs: 5050 * ms,
  arrows: [{ on: answer, label: '' }],
});

/** Shows that a silent server's orders stop long before it is declared dead. */
export const orderTimeline = defineTimeline({
  ...timeline,
  untilUs: 7050 * ms,
  arrows: [{ on: { type: 'sent', kind: 'order' }, isDeciding: true }],
  marks: [
    { on: { ...verdict, contains: 'dead' }, label: '“{peer} is dead”', tone: 'stored' },
    { on: { type: 'persisted', key: 'routing', contains: false }, label: 'skips {peer}', tone: 'waiting' },
    { on: { type: 'persisted', key: 'routing' }, label: 'uses {peer} again', tone: 'ok' },
  ],
});
