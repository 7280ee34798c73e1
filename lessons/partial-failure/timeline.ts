import { allOf, anyOf, defineTimeline, disturbed, ms, not, run } from '#/course/author';
import {
  deadVerdict,
  hasFalseAlarm,
  hasMiss,
  isAccused,
  isFound,
  orderStop,
  SERVERS,
  timeoutOf,
} from './conditions';

const missesAnswer = (server: string) => run.has(timeoutOf(server));
/** The server of the first false alarm, or else any that has missed an answer. */
const isSuspect = (server: string) =>
  anyOf(isAccused(server), allOf(not(hasFalseAlarm), missesAnswer(server)));

const isShown = (server: string) => anyOf(isSuspect(server), not(hasMiss));

const questions = SERVERS.map(
  (to) => ({ on: { type: 'sent', kind: 'question', to }, repeats: 'full', when: [isShown(to)] }) as const,
);
const answers = SERVERS.map(
  (from) =>
    ({
      on: { type: 'sent', kind: 'answer', from },
      label: '♥',
      repeats: 'full',
      when: [isShown(from)],
    }) as const,
);
const verdicts = [
  { on: deadVerdict, label: '“{peer} is dead”', tone: 'harm', when: [not(isFound)] },
  { on: deadVerdict, label: '“{peer} is dead”' },
] as const;
const comeback = {
  on: { type: 'persisted', key: 'verdicts' },
  label: '“{peer} is back”',
  tone: 'ok',
} as const;
const routing = [
  { on: orderStop, label: 'skips {peer}', tone: 'waiting' },
  { on: { type: 'persisted', key: 'routing' }, label: 'uses {peer} again', tone: 'ok' },
] as const;

/** Shows that the monitor's verdict follows from its missed answers alone, whether or not the server is running. */
const timeline = defineTimeline({
  lanes: { A: 'A', monitor: 'Monitor', B: 'B', C: 'C' },
  untilUs: 2050 * ms,
  arrows: [...questions, ...answers],
  bars: SERVERS.flatMap((node) =>
    (['started', 'restarted', 'resumed'] as const).map((type) => ({
      from: { type, node },
      until: [{ type: 'crashed' }, { type: 'paused' }],
      label: 'running',
      tone: 'ok',
    })),
  ),
  marks: [
    ...verdicts,
    comeback,
    ...SERVERS.map(
      (server) =>
        ({
          on: timeoutOf(server),
          label: `misses ${server}`,
          tone: 'failed',
          when: [isSuspect(server)],
        }) as const,
    ),
  ],
});

export default timeline;

/** For a run with too many questions to draw each. */
export const longTimeline = defineTimeline({ ...timeline, untilUs: 5050 * ms, arrows: answers });

/** Shows that a silent server's orders stop long before it is declared dead. */
export const orderTimeline = defineTimeline({
  ...timeline,
  untilUs: 7050 * ms,
  arrows: [
    ...SERVERS.flatMap((to) => {
      const on = { type: 'sent', kind: 'order', to } as const;
      const when = [anyOf(isSuspect(to), disturbed({ kind: 'order', to }))];
      return [
        { on: { ...on, message: 1 }, when },
        { on, label: '', repeats: 'full', when },
      ] as const;
    }),
    { on: { type: 'sent', kind: 'order' }, when: [not(anyOf(hasMiss, disturbed('order')))] },
  ],
  marks: [...verdicts, ...routing],
});
