/** A job takes longer than its queue's visibility timeout. */

import {
  bothWays,
  crash,
  cut,
  durationOf,
  lose,
  message,
  ms,
  pause,
  range,
  resume,
  type ScriptItem,
  second,
  slider,
  timedFault,
  type Variant,
} from '#/course/author';
import scenario from '#/protocols/job-queue/scenarios/job-queues';

export default scenario;

const WORKING_AT_US = 1500 * ms;

/** The opening’s shop: a slider freezes worker A, and new faults begin while it works. */
export const printShop = {
  scenario: {
    ...scenario,
    stop: { atUs: 24 * second },
    script: [timedFault('freeze', WORKING_AT_US, second, pause('A'))],
    knobs: [
      ...scenario.knobs,
      slider('freeze', 'Worker A freezes for', durationOf('freeze'), range(0, 18, 1, 's'), { default: 0 }),
    ],
  },
  slider: 'freeze',
  moments: [{ id: 'working', label: 'while A works', atUs: WORKING_AT_US }],
  // The longest timeout, and a whole job.
  settleUs: 20 * second,
};

const withHeartbeats = (...script: ScriptItem[]): Variant => ({ knobs: { heartbeats: true }, script });

export const heartbeats = withHeartbeats();
export const crashDuringWork = withHeartbeats({ at: 2 * second, command: crash('A') });
export const pausedWorker = withHeartbeats(
  { at: second, command: pause('A') },
  { at: 11 * second, command: resume('A') },
);
export const cutOff = withHeartbeats({ at: second, command: cut(bothWays('queue', 'A')) });
export const cutOffWithKey: Variant = { ...cutOff, knobs: { heartbeats: true, key: true } };
export const deleteLost = withHeartbeats(lose(message('A', 'queue', 'delete'), 100 * ms));

export const withWork = (work: number): Variant => ({ knobs: { work, timeout: 4 } });
