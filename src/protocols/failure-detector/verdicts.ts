/**
 * A limit of missed answers, after which the asker holds a peer for dead. It writes its verdicts down, and also that a
 * peer is back. Whether a verdict was wrong it can only learn afterwards, if the peer answers and was running all along.
 */

import type { Context, NodeId, Params } from '#/sim';

/** What the asker writes down about a peer. */
export interface Verdict {
  readonly peer: string;
  readonly is: 'dead' | 'back';
  /** Of a dead one: how long nothing had been heard. */
  readonly silentUs?: number;
  /** Of one that is back: whether it had been running when it was declared dead. */
  readonly wasAlive?: boolean;
}

export const VERDICTS = 'verdicts';

/** Without a limit, the asker decides nothing. */
export const watches = ({ limit }: Params): boolean => (limit as number) > 0;

export function declareDead(ctx: Context, peer: NodeId, silentUs: number): void {
  ctx.append(VERDICTS, { peer, is: 'dead', silentUs });
}

export function welcomeBack(ctx: Context, peer: NodeId, wasAlive: boolean): void {
  ctx.append(VERDICTS, { peer, is: 'back', wasAlive });
}
