import { bothWays, cut, ms, type Variant } from '#/course/author';

export { default } from '#/protocols/time/scenarios/central-time';

/** Each server uses its own clock and replies immediately. */
export const byClock: Variant = {};
/** The wait equals the skew between the two clocks. */
export const commitWait: Variant = { knobs: { wait: 14 } };
export const timestampServer: Variant = { knobs: { timestamps: 'oracle' } };

export const withError = (error: number, { knobs }: Variant = byClock): Variant => ({
  knobs: { ...knobs, error },
});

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

export const serversPartitioned: Variant = { script: [{ at: 0, command: cut(bothWays('A', 'B')) }] };

/** The wait covers the error of one clock, but not of both. */
export const commitWaitLargeError: Variant = withError(13, commitWait);
export const longerWaitLargerError: Variant = { knobs: { wait: 30, error: 25 } };
