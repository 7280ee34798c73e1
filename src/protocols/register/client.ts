/** The client role. It sends each call to its home replica once: retrying could apply an update twice. */

import type { Json, NodeId, Operation } from '#/engine/sim';
import { formatValue } from '#/engine/text';
import type { ClientRequest, OperationName, RegisterContext, RegisterRole } from './types';

type PendingCall = Omit<ClientRequest, 'call'>;

export interface ClientState {
  /** The replica that this client sends its calls to. */
  readonly home: string;
  pendingCall: PendingCall | null;
  /** The ID of the pending call; empty if there is none. */
  call: string;
  /** The result of the last call, for display. */
  lastResult: string;
  /** The numbers of calls that succeeded, failed and have an unknown outcome. */
  ok: number;
  refused: number;
  unknown: number;
}

/** Returns the replica that the client has a link to. With links to several, the nth client uses the nth. */
function getHomeReplica(ctx: RegisterContext): string {
  const replicas = ctx.nodes('replica').filter((id) => ctx.hasLink(id));
  return replicas[ctx.nodes('client').indexOf(ctx.self) % replicas.length] ?? '';
}

/** An operation's value is either the operand or `{key, value}`. */
function parseOperand(value: Json): { readonly key: string; readonly value: Json } {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return { key: '', value };
  const { key, value: operand = null } = value as { key?: Json; value?: Json };
  return typeof key === 'string' ? { key, value: operand } : { key: '', value };
}

/** Returns the amount that a call withdraws, or 0. */
function getWithdrawnAmount({ f, value }: Pick<ClientRequest, 'f' | 'value'>): number {
  if (f !== 'cas' || !Array.isArray(value)) return 0;
  const amount = Number(value[0]) - Number(value[1]);
  return amount > 0 ? amount : 0;
}

/** @param verb Replaces the operation's name. */
function formatCall({ f, key, value }: PendingCall, verb: string = f === 'cas' ? 'change' : f): string {
  const keySuffix = key === '' ? '' : ` ${key}`;
  if (f === 'read') return `read${keySuffix}`;
  const amount = getWithdrawnAmount({ f, value });
  if (amount > 0) return `take ${amount}`;
  const operands = Array.isArray(value) ? value.map((v) => formatValue(v)).join(' to ') : formatValue(value);
  return `${verb}${keySuffix} ${operands}`;
}

const getTimeoutTimerName = (call: string): string => `timeout of ${call}`;

/**
 * Creates the client role.
 * @param supports Whether an operation is available.
 * @param idleLabel The label before the first call. Defaults to naming the home replica.
 */
export const createClient = (
  isSupported: (f: string) => f is OperationName,
  idleLabel?: string,
): RegisterRole<ClientState> => ({
  init: (ctx): ClientState => ({
    home: getHomeReplica(ctx),
    pendingCall: null,
    call: '',
    lastResult: '',
    ok: 0,
    refused: 0,
    unknown: 0,
  }),

  onInvoke(ctx, state, op: Operation) {
    const { key, value } = parseOperand(op.value);
    if (!isSupported(op.f)) {
      state.refused++;
      const operation = `${op.f}${key === '' ? '' : ` of ${key}`}`;
      ctx.complete(op.id, 'failed', { as: 'error', value: `there is no ${operation} here` });
      return;
    }
    const request = { f: op.f, key, value };
    state.call = op.id;
    state.pendingCall = request;
    ctx.send(state.home as NodeId, op.f, { call: op.id, ...request });
    const { timeoutUs } = ctx.params;
    if (timeoutUs > 0) ctx.after(getTimeoutTimerName(op.id), timeoutUs, op.id);
  },

  onMessage(ctx, state, message) {
    if (message.kind !== 'answer' && message.kind !== 'rejection') return;
    const { kind, body } = message;
    const { call } = body;
    const { pendingCall } = state;
    if (pendingCall && call === state.call) {
      if (kind === 'answer') {
        state.ok++;
        state.lastResult = formatResult(pendingCall, body.value);
      } else {
        state[body.outcome === 'failed' ? 'refused' : 'unknown']++;
        state.lastResult =
          getWithdrawnAmount(pendingCall) > 0 ? 'got an error' : `${formatCall(pendingCall)}: ${body.reason}`;
      }
      state.call = '';
      state.pendingCall = null;
      if (ctx.params.timeoutUs > 0) ctx.cancel(getTimeoutTimerName(call));
    }
    if (kind === 'answer') ctx.complete(call, 'ok', { as: 'value', value: body.value });
    else ctx.complete(call, body.outcome, { as: 'error', value: body.reason });
  },

  onTimer(ctx, state, timer) {
    const call = timer.data as string;
    if (!state.pendingCall || call !== state.call) return;
    state.lastResult = `${formatCall(state.pendingCall)}: gave up waiting`;
    state.unknown++;
    state.call = '';
    state.pendingCall = null;
    ctx.complete(call, 'unknown', { as: 'timeout' });
  },

  describe(state) {
    const { home, pendingCall, lastResult, ok, refused, unknown } = state;
    return {
      label: pendingCall ? formatWait(pendingCall) : lastResult || (idleLabel ?? `asks ${home}`),
      facts: [
        { name: 'asks', value: home },
        { name: 'answered', value: String(ok) },
        { name: 'refused', value: String(refused) },
        { name: 'unknown', value: String(unknown) },
      ],
    };
  },
});

function formatWait(call: PendingCall): string {
  const amount = getWithdrawnAmount(call);
  return amount > 0 ? `wants ${amount}` : `waits: ${formatCall(call)}`;
}

/** Formats a completed call, such as "got 60" for a withdrawal. */
function formatResult(call: PendingCall, value: Json): string {
  if (call.f === 'read')
    return `${formatCall(call)}: ${Array.isArray(value) ? value.map(formatValue).join(' or ') : formatValue(value)}`;
  if (call.f === 'add') return formatCall(call, '+');
  if (call.f === 'choose') return formatCall(call, 'chose');
  const amount = getWithdrawnAmount(call);
  if (amount > 0) return value === false ? 'got nothing' : `got ${amount}`;
  return `${formatCall(call)}: ${value === false ? 'no, it was another' : 'done'}`;
}
