/**
 * The replicated state machine: one register, plus client sessions that deduplicate retries (§8; thesis,
 * §6.3).
 */

import { canonicalJson, type Json } from '#/engine/sim';
import type { ClientSession, LogEntry, StateMachine } from './types';

export const createStateMachine = (value: Json): StateMachine => ({ value, sessions: {} });

export const copyStateMachine = ({ value, sessions }: StateMachine): StateMachine => ({
  value,
  sessions: { ...sessions },
});

interface CallId {
  readonly client: string;
  readonly serial: number;
}

/** Caches the last result of `parseCallId`, because all servers parse the same ID in quick succession. */
let cached = { call: '', callId: { client: '', serial: Number.NaN } as CallId };

/** Parses a call ID such as `alice/3` into client and serial number. */
export function parseCallId(call: string): CallId {
  if (call !== cached.call) {
    const slash = call.lastIndexOf('/');
    cached = { call, callId: { client: call.slice(0, slash), serial: Number(call.slice(slash + 1)) } };
  }
  return cached.callId;
}

/** Returns the client's session if this call, or a later one, has already been executed. */
export function findSession(machine: StateMachine, { client, serial }: CallId): ClientSession | null {
  const session = machine.sessions[client];
  return session !== undefined && session.serial >= serial ? session : null;
}

function execute(value: Json, entry: LogEntry): { readonly value: Json; readonly answer: Json } {
  switch (entry.f) {
    case 'write':
      return { value: entry.value, answer: entry.value };
    case 'cas': {
      const [expected, next] = entry.value as readonly [Json, Json];
      const isMatch = canonicalJson(expected) === canonicalJson(value);
      return { value: isMatch ? next : value, answer: isMatch };
    }
    case 'read':
      return { value, answer: value };
    default:
      return { value, answer: entry.value };
  }
}

/**
 * Applies an entry and returns its result.
 * @param skipDedup Executes a retry again; used by a mutant.
 */
export function apply(
  machine: StateMachine,
  entry: LogEntry,
  callId: CallId | null,
  skipDedup: boolean,
): Json {
  const session = callId === null || skipDedup ? null : findSession(machine, callId);
  if (session !== null) return session.serial === callId?.serial ? session.answer : null;
  const { value, answer } = execute(machine.value, entry);
  machine.value = value;
  if (callId === null) return null;
  machine.sessions[callId.client] = { serial: callId.serial, answer };
  return answer;
}
