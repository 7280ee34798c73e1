/**
 * The simulator role of a client that Faultline owns. It sends each user's call to a server as `request`, and
 * retries until a server answers `{ ok: true }`, like the clients in section 8 of the Raft paper.
 */

import type { Context, Json, NodeId, Role } from '#/engine/sim';
import { CLIENT_TIMEOUT_MS } from './author';
import {
  ANSWER_RECORD,
  type AnswerRecord,
  CALL_RECORD,
  type CallRecord,
  LEARNER_ROLE,
  recordError,
} from './roles';
import type { Envelope } from './sandbox/effects';

export const REQUEST_KIND = 'request';

const RETRY_AFTER_REFUSAL_US = 50_000;

interface ClientState {
  /** Counts calls, from 1. */
  seq: number;
  /** Counts messages, so that a refusal of an earlier try is ignored. */
  attempt: number;
  server: NodeId;
  /** The server that the last refusal named. */
  hint: NodeId | null;
  open: { readonly id: string; readonly body: Json } | null;
}

type Reply = { ok?: Json; value?: Json; leader?: Json };

function sendRequest(ctx: Context, state: ClientState): void {
  const callId = `${state.seq}.${++state.attempt}`;
  ctx.send(state.server, REQUEST_KIND, { body: state.open?.body ?? null, callId });
  ctx.after('retry', 1000 * CLIENT_TIMEOUT_MS);
}

export const clientRole: Role<ClientState> = {
  init: (ctx) => ({
    seq: 0,
    attempt: 0,
    server: ctx.nodes(LEARNER_ROLE)[0] as NodeId,
    hint: null,
    open: null,
  }),

  onInvoke(ctx, state, { id, f: op, value: body }) {
    ctx.record({
      kind: 'effect',
      name: CALL_RECORD,
      value: { id, name: op, body, past: {} } satisfies CallRecord,
    });
    state.open = { id, body: { client: ctx.self, seq: ++state.seq, op, ...(body as object) } };
    sendRequest(ctx, state);
  },

  onMessage(ctx, state, { from, kind, body: envelope }) {
    const { replyTo, body, error } = envelope as Envelope;
    const { ok, value = null, leader } = (body ?? {}) as Reply;
    const fail = (message: string) => recordError(ctx, { message, line: null });
    if (replyTo === undefined)
      return fail(`A client can’t handle '${kind}'. Return the answer from the '${REQUEST_KIND}' handler.`);
    if (typeof ok !== 'boolean' && error === undefined)
      return fail(
        `The '${REQUEST_KIND}' handler returned ${String(JSON.stringify(body)).slice(0, 80)}. Return { ok: true, value } or { ok: false, leader }, or a promise of either.`,
      );
    if (!state.open || !replyTo.startsWith(`${state.seq}.`)) return;

    if (ok) {
      const { id, body: request } = state.open;
      // Only a read has a result.
      const result = (request as { op: string }).op === 'get' ? value : null;
      Object.assign(state, { open: null, hint: null, server: from });
      ctx.cancel('retry');
      ctx.record({
        kind: 'effect',
        name: ANSWER_RECORD,
        value: { id, value: result } satisfies AnswerRecord,
      });
      ctx.complete(id, 'ok', { as: 'value', value: result });
    } else if (replyTo === `${state.seq}.${state.attempt}`) {
      state.hint = ctx.nodes(LEARNER_ROLE).find((server) => server === leader && server !== from) ?? null;
      ctx.after('retry', RETRY_AFTER_REFUSAL_US);
    }
  },

  onTimer(ctx, state) {
    const servers = ctx.nodes(LEARNER_ROLE);
    state.server = state.hint ?? (servers[(servers.indexOf(state.server) + 1) % servers.length] as NodeId);
    state.hint = null;
    sendRequest(ctx, state);
  },
};
