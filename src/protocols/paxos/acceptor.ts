/** The acceptor role. It persists each promise and acceptance before replying. */

import type { NodeId, View } from '#/sim';
import { diskOf } from '../selectors';
import { hasMutation } from './mutants';
import type { PaxosContext, PaxosDisk, PaxosMessages, PaxosRole, Proposal } from './types';

type Reply = {
  readonly to: NodeId;
  readonly kind: 'promise' | 'accepted';
  readonly body: PaxosMessages['promise' | 'accepted'];
};

interface AcceptorState {
  /** The highest ballot promised. Lower ballots are rejected. */
  promised: number;
}

const ACCEPTED = 'accepted';
const PROMISED = 'promised';

const getAcceptedProposals = (durable: Partial<PaxosDisk>): readonly Proposal[] => durable[ACCEPTED] ?? [];

const getLastAccepted = (ctx: PaxosContext): Proposal | null => {
  const list = ctx.list(ACCEPTED);
  return list?.[list.length - 1] ?? null;
};

/** Sends a reply once the simulated disk write has finished. */
function replyAfterWrite(ctx: PaxosContext, to: NodeId, kind: Reply['kind'], body: Reply['body']): void {
  const { saveUs } = ctx.params;
  if (saveUs === 0) ctx.send(to, kind, body);
  else ctx.after(`answer ${to}`, saveUs, { to, kind, body });
}

function recordPromise(ctx: PaxosContext, state: AcceptorState, n: number): void {
  state.promised = n;
  if (!hasMutation(ctx, 'forgets-its-promise')) ctx.persist(PROMISED, n);
}

export const acceptor: PaxosRole<AcceptorState> = {
  init: (): AcceptorState => ({ promised: 0 }),
  onMessage(ctx, state, { from, kind, body }) {
    const { n } = body;
    const last = getLastAccepted(ctx);
    const minBallot = hasMutation(ctx, 'promises-nothing') ? (last?.n ?? 0) : state.promised;
    if (n < minBallot) {
      if (ctx.params.refuses) ctx.send(from, 'refusal', { n, promised: minBallot });
    } else if (kind === 'accept') {
      // Accepting implies a promise, even without a preceding prepare.
      if (n > state.promised) recordPromise(ctx, state, n);
      if (last?.n !== n) ctx.append(ACCEPTED, { n, value: body.value });
      if (ctx.params.reports) replyAfterWrite(ctx, from, 'accepted', { n });
    } else if (n > minBallot) {
      recordPromise(ctx, state, n);
      replyAfterWrite(ctx, from, 'promise', { n, last });
    }
  },
  onTimer(ctx, _state, { data }) {
    const { to, kind, body } = data as Reply;
    ctx.send(to, kind, body);
  },
  onRecover: (_ctx, durable): AcceptorState => ({ promised: durable[PROMISED] ?? 0 }),
  describe({ promised }, durable) {
    const last = getAcceptedProposals(durable).at(-1);
    return {
      label: last ? `has “${last.value}”` : 'empty',
      emphasis: last ? 'filled' : 'outline',
      facts: [
        { name: 'accepted', value: last ? `“${last.value}”, proposal ${last.n}` : 'nothing' },
        { name: 'promised', value: promised === 0 ? 'nothing' : `nothing below ${promised}` },
      ],
    };
  },
};

/** Returns the proposals accepted by a majority, in ballot order. No single node can observe this. */
export function getChosenProposals({ nodes }: View): readonly Proposal[] {
  const acceptors = nodes.filter(({ role }) => role === 'acceptor');
  const tally = new Map<number, Proposal & { votes: number }>();
  for (const acceptor of acceptors)
    for (const { n, value } of getAcceptedProposals(diskOf(acceptor)))
      tally.set(n, { n, value, votes: (tally.get(n)?.votes ?? 0) + 1 });
  return [...tally.values()].filter(({ votes }) => votes * 2 > acceptors.length).sort((a, b) => a.n - b.n);
}

/** Returns the first chosen proposal, and the first with a different value, if any. */
export function findConflict(view: View): readonly [Proposal | undefined, Proposal | undefined] {
  const [first, ...later] = getChosenProposals(view);
  return [first, later.find(({ value }) => value !== first?.value)];
}
