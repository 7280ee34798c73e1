/**
 * An acceptor: it promises and accepts, and has both on its disk before it says so. It never decides anything, and knows
 * of no other acceptor.
 */

import type { Context, Json, NodeId, Role } from '#/sim';
import { is } from './mutants';

/** A number and a value: what is accepted, and what may be chosen. */
export interface Proposal {
  readonly n: number;
  readonly value: string;
}

export interface AcceptorState {
  /** The highest number it has promised: it accepts nothing below that any more. */
  promised: number;
}

/** Everything it has ever accepted. It reports the last; the judges read them all. */
export const ACCEPTED = 'accepted';
export const PROMISED = 'promised';

export const acceptedBy = (durable: Readonly<Record<string, Json>>): readonly Proposal[] =>
  (durable[ACCEPTED] ?? []) as unknown as readonly Proposal[];

const lastOf = (ctx: Context): Proposal | null => {
  const list = ctx.list(ACCEPTED);
  return ((list && list[list.length - 1]) ?? null) as unknown as Proposal | null;
};

/** An answer leaves when the disk has what it says. */
function answer(ctx: Context, to: NodeId, kind: string, body: object): void {
  const saveUs = ctx.params.saveUs as number;
  if (saveUs === 0) ctx.send(to, kind, body as Json);
  else ctx.after(`answer ${to}`, saveUs, { to, kind, body } as unknown as Json);
}

function promise(ctx: Context, state: AcceptorState, n: number): void {
  state.promised = n;
  if (!is(ctx, 'forgets-its-promise')) ctx.persist(PROMISED, n);
}

export const acceptor: Role = {
  init: (): AcceptorState => ({ promised: 0 }),
  onMessage(ctx, state: AcceptorState, { from, kind, body }) {
    const { n, value } = body as unknown as Proposal;
    const last = lastOf(ctx);
    const bound = is(ctx, 'promises-nothing') ? (last?.n ?? 0) : state.promised;
    if (n < bound) {
      if (ctx.params.refuses) ctx.send(from, 'refusal', { n, promised: bound });
    } else if (kind === 'accept') {
      // It may not have been asked before: then this is its promise as well.
      if (n > state.promised) promise(ctx, state, n);
      if (last?.n !== n) ctx.append(ACCEPTED, { n, value });
      if (ctx.params.reports) answer(ctx, from, 'accepted', { n });
    } else if (n > bound) {
      promise(ctx, state, n);
      answer(ctx, from, 'promise', { n, last });
    }
  },
  onTimer(ctx, _state, { data }) {
    const { to, kind, body } = data as unknown as { to: NodeId; kind: string; body: Json };
    ctx.send(to, kind, body);
  },
  onRecover: (_ctx, durable): AcceptorState => ({ promised: (durable[PROMISED] ?? 0) as number }),
  describe({ promised }: AcceptorState, durable) {
    const last = acceptedBy(durable).at(-1);
    return {
      words: last ? `has “${last.value}”` : 'empty',
      emphasis: last ? 'filled' : 'outline',
      facts: [
        { name: 'accepted', value: last ? `“${last.value}”, proposal ${last.n}` : 'nothing' },
        { name: 'promised', value: promised === 0 ? 'nothing' : `nothing below ${promised}` },
      ],
    };
  },
};
