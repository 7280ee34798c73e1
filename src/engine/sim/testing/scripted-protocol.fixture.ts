/**
 * A test protocol whose nodes execute the list of actions carried by a call, message or timer. It lets a test
 * describe a whole run in one place.
 */

import type { Context, Protocol } from '../protocol';
import type { Outcome } from '../trace/entry';
import { type Json, nodeId } from '../values';

export type Action =
  /** Sends a message whose receiver executes `then`. */
  | readonly ['send', to: string, kind: string, then?: readonly Action[], bytes?: number]
  | readonly ['after', name: string, us: number, then?: readonly Action[]]
  | readonly ['cancel', name: string]
  | readonly ['persist', key: string, value: Json]
  | readonly ['append', key: string, value: Json]
  /** Completes the given operation, or the most recent one. */
  | readonly ['complete', outcome: Outcome, op?: string]
  /** Leaves the operation open. Otherwise a call completes immediately. */
  | readonly ['stay open']
  | readonly ['choose', n: number]
  | readonly ['remember', value: Json]
  | readonly ['note', text: string]
  /** Steps or slews the node's wall clock. */
  | readonly ['adjust clock', change: { stepUs: number } | { slewUs: number; slewPpm?: number }]
  /** Records the wall and monotonic clocks. */
  | readonly ['read clocks'];

interface ScriptedState {
  /** The id of the most recent operation. */
  op: string;
  /** The values chosen, read or recorded, in order. */
  values: Json[];
}

function executeActions(ctx: Context, state: ScriptedState, actions: Json | undefined): void {
  for (const action of (actions ?? []) as readonly Action[]) {
    switch (action[0]) {
      case 'send':
        ctx.send(nodeId(action[1]), action[2], (action[3] ?? []) as Json, action[4]);
        break;
      case 'after':
        ctx.after(action[1], action[2], (action[3] ?? []) as Json);
        break;
      case 'cancel':
        ctx.cancel(action[1]);
        break;
      case 'persist':
        ctx.persist(action[1], action[2]);
        break;
      case 'append':
        ctx.append(action[1], action[2]);
        break;
      case 'complete':
        ctx.complete(action[2] ?? state.op, action[1], { as: action[1] === 'ok' ? 'value' : 'timeout' });
        break;
      case 'choose':
        state.values.push(ctx.choose(action[1]));
        break;
      case 'remember':
        state.values.push(action[1]);
        break;
      case 'note':
        ctx.note(action[1]);
        break;
      case 'adjust clock':
        ctx.adjustClock(action[1]);
        break;
      case 'read clocks':
        state.values.push([ctx.now(), ctx.monotonic()]);
    }
  }
}

export const scriptedProtocol: Protocol = {
  name: 'scripted',
  assumes: [],
  params: { timeout: 1000, mode: 'calm', eager: false },
  roles: {
    scripted: {
      init: (): ScriptedState => ({ op: '', values: [] }),
      onInvoke(ctx, state: ScriptedState, op) {
        state.op = op.id;
        executeActions(ctx, state, op.value);
        const staysOpen = (op.value as readonly Action[]).some(([type]) => type === 'stay open');
        if (!staysOpen) ctx.complete(op.id, 'ok', { as: 'value' });
      },
      onMessage: (ctx, state: ScriptedState, message) => executeActions(ctx, state, message.body),
      onTimer: (ctx, state: ScriptedState, timer) => executeActions(ctx, state, timer.data),
      onRecover: (_, durable): ScriptedState => ({ op: '', values: [{ ...durable } as Json] }),
      describe: (state: ScriptedState) => ({ label: `${state.values.length} values`, facts: [] }),
    },
  },
};
