import { bothWays, constantLatency, cut, ms, type Variant } from '#/course/author';

export { default } from '#/protocols/time/scenarios/central-time';

/** The wait equals the skew between the two clocks. */
export const commitWait: Variant = { knobs: { wait: 14 } };
export const timestampServer: Variant = { knobs: { timestamps: 'oracle' } };

export const timestampServerUnreachable: Variant = {
  ...timestampServer,
  script: [
    {
      at: 10 * ms,
      command: cut([
        { from: 'A', to: 'time' },
        { from: 'B', to: 'time' },
      ]),
    },
  ],
};

/** The wait covers the error of one clock, but not of both. */
export const commitWaitLargeError: Variant = { knobs: { wait: 14, error: 13 } };
export const longerWaitLargerError: Variant = { knobs: { wait: 30, error: 25 } };

/** With 6 ms on each client's link, and 1 ms at the bank, “cancelled” reaches B 13 ms after A's “done”. */
export const withUpdateDelay = (delayMs: number): Variant => ({
  knobs: { timestamps: 'hybrid', error: 25, 'replication-delay': delayMs },
  rules: [...bothWays('shop', 'A'), ...bothWays('bank', 'B')].map((link) => ({
    ...link,
    rules: constantLatency(6 * ms),
  })),
});

export const fastTimestampClock: Variant = {
  knobs: { timestamps: 'oracle', error: 25 },
  script: [{ at: 0, command: { verb: 'clock', node: 'time', offsetUs: 200 * ms } }],
};
