/** What can be done to a run, in the words of its log. Actions do it at a press, scripts do it by themselves. */

import type { LinkRules } from '#/sim';
import type { Link } from './links';

/** A message by its ends and its kind; `nth` counts those of that kind on that link, from 1. */
export const message = (from: string, to: string, kind: string, nth = 1) => ({ from, to, kind, nth });
export type Message = ReturnType<typeof message>;

export const drop = (it: Message) => ({ verb: 'drop', message: it }) as const;
export const duplicate = (it: Message) => ({ verb: 'duplicate', message: it }) as const;
export const delay = (it: Message, byUs: number) => ({ verb: 'delay', message: it, byUs }) as const;

export const cut = (links: readonly Link[]) => ({ verb: 'cut', links }) as const;
export const mend = (links: readonly Link[]) => ({ verb: 'mend', links }) as const;

interface Crash {
  /** What is lost is not there after the restart. */
  readonly disk?: 'kept' | 'lost';
  /** Not now, but the next time that it handles a message `on` of this kind: after so many of its writes and sends. */
  readonly afterEffect?: number;
  readonly on?: string;
}

/** The node forgets all that it has not written to its disk: `crash('shop', { afterEffect: 1, on: 'order' })`. */
export const crash = (node: string, how: Crash = {}) =>
  ({ verb: 'crash', node, disk: 'kept', ...how }) as const;
export const restart = (node: string) => ({ verb: 'restart', node }) as const;
export const pause = (node: string) => ({ verb: 'pause', node }) as const;
export const resume = (node: string) => ({ verb: 'resume', node }) as const;

/** Changes a parameter of the protocol. */
export const set = (param: string, value: number | string | boolean) =>
  ({ verb: 'set', param, value }) as const;

type Operand = null | boolean | number | string | readonly Operand[] | { readonly [key: string]: Operand };

/** Asks a node to do something, as a person would: `invoke('kitchen', 'tell', 'door')`. */
export const invoke = (node: string, f: string, value?: Operand) =>
  ({ verb: 'invoke', node, op: value === undefined ? { f } : { f, value } }) as const;

/** Changes how fast or how reliable links are: `rule(ways('A', 'B'), { loss: 0.3 })`. */
export const rule = (links: readonly Link[], rules: Partial<LinkRules>) =>
  ({ verb: 'rule', links, rules }) as const;
