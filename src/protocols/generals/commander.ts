/** The commander: it decides, and tells every lieutenant. That is the first round of messages. */

import type { Role } from '#/sim';
import { commanderLiesTo, type Order, partOf } from './order';

export interface CommanderState {
  /** What it has really decided; null: nothing yet. */
  pays: boolean | null;
}

const said = (pays: boolean): string => (pays ? '“pay”' : '“don’t pay”');

export const commander: Role = {
  init: (): CommanderState => ({ pays: null }),
  onInvoke(ctx, state: CommanderState, { id, value }) {
    const pays = value === 'pay';
    state.pays = pays;
    for (const to of partOf(ctx.nodes('lieutenant'), ctx.params)) {
      const order: Order = {
        pays: commanderLiesTo(ctx.params, to) ? !pays : pays,
        signature: ctx.params.signed === true ? 'real' : 'none',
      };
      ctx.send(to, 'order', { ...order });
    }
    ctx.complete(id, 'ok', { as: 'value', value });
  },
  describe: ({ pays }: CommanderState) => ({
    words: pays === null ? 'decides' : `decided ${said(pays)}`,
    emphasis: 'filled',
    facts: [],
  }),
};
