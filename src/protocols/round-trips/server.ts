/** The shop's server: each dish of a request takes it some work, and it works on any number of requests at a time. */

import type { Message, Role } from '#/sim';
import type { Dishes } from './phone';

interface Job {
  readonly dishes: Dishes;
  readonly to: Message['from'];
}

interface ServerState {
  jobs: number;
}

export const server: Role = {
  init: (): ServerState => ({ jobs: 0 }),
  onMessage(ctx, state: ServerState, message) {
    const { from, count } = message.body as unknown as Dishes;
    const workUs = count * (ctx.params.workUs as number);
    ctx.after(`request ${++state.jobs}`, workUs, { dishes: { from, count }, to: message.from });
  },
  onTimer(ctx, _: ServerState, timer) {
    const { dishes, to } = timer.data as unknown as Job;
    ctx.send(to, 'answer', { ...dishes });
  },
  describe: ({ jobs }: ServerState) => ({
    words: jobs === 1 ? '1 request' : `${jobs} requests`,
    facts: [{ name: 'requests', value: String(jobs) }],
  }),
};
