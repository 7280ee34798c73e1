/** Builders for commands, links and script items. */

import type { LinkRules } from '#/engine/sim';

export interface Link {
  readonly from: string;
  readonly to: string;
}

/** Returns both directions between `node` and each of `others`. */
export const bothWays = (node: string, ...others: readonly string[]): Link[] =>
  others.flatMap((other) => [
    { from: node, to: other },
    { from: other, to: node },
  ]);

/** Link rules with a fixed latency in microseconds. */
export const constantLatency = (us: number) => ({ latency: { profile: 'constant', us } }) as const;

/** Declares a link: `link('ann', 'A', constantLatency(10 * ms))`. The rules apply in both directions. */
export function link(
  a: string,
  b: string,
  rules?: Partial<LinkRules>,
): { between: [string, string]; rules?: Partial<LinkRules> } {
  return rules === undefined ? { between: [a, b] } : { between: [a, b], rules };
}

/** Identifies a message. `nth` counts messages of that kind on that link, from 1. */
export const message = (from: string, to: string, kind: string, nth = 1) => ({ from, to, kind, nth });
export type Message = ReturnType<typeof message>;

export const drop = (target: Message) => ({ verb: 'drop', message: target }) as const;
export const duplicate = (target: Message) => ({ verb: 'duplicate', message: target }) as const;
export const delay = (target: Message, byUs: number) => ({ verb: 'delay', message: target, byUs }) as const;

export const cut = (links: readonly Link[]) => ({ verb: 'cut', links }) as const;
export const heal = (links: readonly Link[]) => ({ verb: 'heal', links }) as const;

interface CrashOptions {
  /** With `'lost'`, the disk is empty after the restart. */
  readonly disk?: 'kept' | 'lost';
  /**
   * Delays the crash until the node handles its next message of kind `on`. It then crashes after this many of
   * the handler's disk writes and sends.
   */
  readonly afterEffect?: number;
  readonly on?: string;
}

/** Crashes a node, which loses its volatile state: `crash('shop', { afterEffect: 1, on: 'order' })`. */
export const crash = (node: string, options: CrashOptions = {}) =>
  ({ verb: 'crash', node, disk: 'kept', ...options }) as const;
export const restart = (node: string) => ({ verb: 'restart', node }) as const;
export const pause = (node: string) => ({ verb: 'pause', node }) as const;
export const resume = (node: string) => ({ verb: 'resume', node }) as const;

/** Sets a protocol parameter. */
export const set = (param: string, value: number | string | boolean) =>
  ({ verb: 'set', param, value }) as const;

type Operand = null | boolean | number | string | readonly Operand[] | { readonly [key: string]: Operand };

/** Invokes a client operation on a node: `invoke('client', 'write', 'x')`. */
export const invoke = (node: string, f: string, value?: Operand) =>
  ({ verb: 'invoke', node, op: value === undefined ? { f } : { f, value } }) as const;

/** Changes the latency or reliability of links: `rule(bothWays('A', 'B'), { loss: 0.3 })`. */
export const rule = (links: readonly Link[], rules: Partial<LinkRules>) =>
  ({ verb: 'rule', links, rules }) as const;

type MessageCommand = ReturnType<typeof drop | typeof duplicate | typeof delay>;

/** Applies a command to a message `afterUs` after it is sent: `inFlight(duplicate(receipt), 25 * ms)`. */
export function inFlight(command: MessageCommand, afterUs = 0) {
  const { from, to, kind, nth } = command.message;
  return { when: { type: 'sent', from, to, kind, message: nth }, afterUs, command } as const;
}

/** Drops a message `afterUs` after it is sent: `lose(message('payment', 'browser', 'receipt'), 25 * ms)`. */
export const lose = (target: Message, afterUs = 0) => inFlight(drop(target), afterUs);

type ReversibleCommand = ReturnType<typeof crash | typeof pause | typeof cut>;

/** Repeats three entries of the fault table, because importing it would load the simulator with every article. */
function getEndCommand(command: ReversibleCommand) {
  switch (command.verb) {
    case 'crash':
      return restart(command.node);
    case 'pause':
      return resume(command.node);
    case 'cut':
      return heal(command.links);
  }
}

/** A crash, pause or cut that is undone after `durationUs`. Knobs can bind to it by id. */
export const timedFault = (id: string, at: number, durationUs: number, command: ReversibleCommand) => ({
  id,
  at,
  durationUs,
  command,
  endCommand: getEndCommand(command),
});
