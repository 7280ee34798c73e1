/** A crash, a pause and an unplugged cable, which the monitor can't tell apart. */

import {
  bothWays,
  constantLatency,
  crash,
  cut,
  ms,
  pause,
  restart,
  type ScriptItem,
  second,
  type Variant,
} from '#/course/author';

export { default } from '#/protocols/failure-detector/scenarios/partial-failure';

const at = second;

/** A crashes, B pauses for 4 s, C is unplugged for 4 s, and the monitor allows 4 missed replies. */
export const threeFaults: Variant = {};
/** A restarts after 1 s, B pauses for 4 s, and C is unplugged for 1 s. */
export const quickRestart: Variant = { knobs: { down: 1, unplugged: 1 } };
export const slowRestart: Variant = { knobs: { down: 4, unplugged: 1 } };

/** Turns off the default faults, so that a script can inject its own. */
const noFaults = { down: 0, frozen: 0, unplugged: 0 };
const withOnlyFaults = (...script: ScriptItem[]): Variant => ({ knobs: noFaults, script });
const getMonitorLinks = (server: string) => bothWays('monitor', server);

export const crashed = withOnlyFaults({ at, command: crash('B') });
export const frozen = withOnlyFaults({ at, command: pause('B') });
export const unplugged = withOnlyFaults({ at, command: cut(getMonitorLinks('B')) });

/** Messages take 100 ms, so the monitor's second question reaches B at 700 ms. */
export const crashedAt = (atMs: number): Variant => ({
  ...withOnlyFaults({ at: atMs * ms, command: crash('B') }),
  rules: ['A', 'B', 'C']
    .flatMap(getMonitorLinks)
    .map((link) => ({ ...link, rules: constantLatency(100 * ms) })),
});

export const pausedFor = (seconds: number, limit: number): Variant => ({
  knobs: { ...noFaults, frozen: seconds, limit },
});

/** The monitor sends orders, and a server is restarted when it is first declared dead. */
export const withOrders: Variant = {
  ...withOnlyFaults(
    ...['A', 'B', 'C'].flatMap((server) => {
      const when = { type: 'persisted', key: 'verdicts', contains: server } as const;
      return [
        { when, afterUs: ms, command: crash(server) },
        { when, afterUs: 600 * ms, command: restart(server) },
      ];
    }),
  ),
  params: { readinessLimit: 2 },
};

/** The monitor asks every 0.7 s, and waits for each answer almost until its next question. */
export const withDelayToB = (delayMs: number): Variant => ({
  knobs: noFaults,
  params: { intervalUs: 700 * ms, timeoutUs: 690 * ms },
  rules: getMonitorLinks('B').map((link) => ({ ...link, rules: constantLatency(delayMs * ms) })),
});
