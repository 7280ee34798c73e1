/** The lesson's commander and lieutenants, for one order after another. A shared clock starts the rounds of each. */

import type { Context, Role } from '#/engine/sim';
import { ms } from '#/engine/units';
import {
  commander,
  type GeneralsDisk,
  type GeneralsMessages,
  type GeneralsParams,
  getParticipants,
  type LieutenantState,
  lieutenant,
} from '../roles';

/** Every message ends before the next order starts, so messages needn't name their order. */
export const GAP_US = 160 * ms;
/** When an order starts within its gap. A playground opens just before, with the previous decisions in sight. */
export const START_US = 5 * ms;
/** Tells the judge that an order is over, even if every lieutenant is down. */
export const END_TIMER = 'wait for decisions';
const START_TIMER = 'wait for next order';

type GeneralsRole<State> = Role<State, GeneralsMessages, GeneralsParams, GeneralsDisk>;

export interface RepeatingState {
  /** Null while it takes no part: after a restart, it waits for the next order. */
  current: LieutenantState | null;
}

export const repeatingCommander: typeof commander = {
  ...commander,
  onInvoke(ctx, state, op) {
    commander.onInvoke?.(ctx, state, op);
    ctx.after(END_TIMER, 2 * ctx.params.roundUs + ms);
  },
  onTimer() {},
};

function waitForStart(ctx: Context<GeneralsMessages, GeneralsParams, GeneralsDisk>): RepeatingState {
  if (getParticipants(ctx.nodes('lieutenant'), ctx.params).includes(ctx.self))
    ctx.after(START_TIMER, GAP_US - ((ctx.now() + GAP_US - START_US) % GAP_US));
  return { current: null };
}

export const repeatingLieutenant: GeneralsRole<RepeatingState> = {
  init: waitForStart,
  onMessage(ctx, { current }, message) {
    if (current) lieutenant.onMessage?.(ctx, current, message);
  },
  onTimer(ctx, state, timer) {
    if (timer.name === START_TIMER) {
      ctx.after(START_TIMER, GAP_US);
      state.current = lieutenant.init(ctx);
    } else if (state.current) lieutenant.onTimer?.(ctx, state.current, timer);
  },
};
