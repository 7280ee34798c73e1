/** The data that crosses the sandbox's boundary: one input goes in, and a list of effects comes out. */

import type { Json } from '#/engine/sim';
import type { ValueText } from '../debugger/debug-trace';

/** The body of a message between nodes. */
export type Envelope = {
  readonly body?: Json;
  /** Set if the sender waits for a reply. */
  readonly callId?: string;
  readonly replyTo?: string;
  /** The message of the error that the handler threw. */
  readonly error?: string;
  /** The number of users' calls at each node that happened before the message. Not passed to the code. */
  readonly past?: Readonly<Record<string, number>>;
  /** Set on a heartbeat and on its reply, for the figure. Not passed to the code. */
  readonly isRoutine?: true;
};

interface BootOptions {
  readonly id: string;
  readonly peers: readonly string[];
  /** The peers and services that the node has a link to. */
  readonly neighbours: readonly string[];
  readonly disk: Readonly<Record<string, Json>>;
  /** Differs after each restart, so that a reply to an earlier process matches no call. */
  readonly incarnation: number;
  /** `entries` is null on a node that doesn't have the output. */
  readonly outputs: readonly { name: string; method: string; entries: Json | null }[];
  readonly hasTransactions: boolean;
}

export type Input =
  | readonly [type: 'boot', options: BootOptions]
  | readonly [type: 'message', from: string, kind: string, envelope: Envelope]
  | readonly [type: 'timer', name: string]
  | readonly [type: 'call', id: string, name: string, body: Json];

type Write =
  | readonly [type: 'set' | 'append', key: string, value: Json]
  | readonly [type: 'output', name: string, value: Json, line: number | null];

export type SandboxEffect =
  | Write
  | readonly [type: 'transaction', writes: readonly Write[]]
  | readonly [type: 'send', to: string, kind: string, envelope: Envelope]
  | readonly [type: 'setTimer', name: string, delayUs: number]
  | readonly [type: 'clearTimer', name: string]
  | readonly [type: 'answer', id: string, value: Json]
  | readonly [type: 'log' | 'show', text: string]
  | readonly [type: 'error', message: string, line: number | null];

/** Where the code was at an effect, and the top-level variables that have changed since the previous note. */
export interface ProbeNote {
  /** The call stack, innermost first. */
  readonly lines: readonly number[];
  readonly changes: readonly (readonly [name: string, value: ValueText | null])[];
}

/** What the debugger's sandbox adds to the effects of one input. */
export interface ProbeReport {
  /** Where the handler was registered, the timer set, or the call made. */
  readonly inputLines: readonly number[];
  /** One per effect, or per write of a transaction, except for an `error`. Then one for the end of the input. */
  readonly notes: readonly ProbeNote[];
}

/** Starts the durable keys and history records that Faultline owns. Code can't write such keys. */
export const RESERVED_PREFIX = '@';
/** Ends the kind of a reply. */
export const REPLY_SUFFIX = ' reply';

const isName = (value: unknown): value is string =>
  typeof value === 'string' && value.length > 0 && value.length <= 80;
const isLine = (value: unknown) => value === null || Number.isInteger(value);

function isWrite([type, name, value, line]: readonly unknown[]): boolean {
  if (!isName(name) || value === undefined) return false;
  if (type === 'output') return isLine(line);
  return (type === 'set' || type === 'append') && !name.startsWith(RESERVED_PREFIX) && name !== '__proto__';
}

const areLines = (value: unknown) => Array.isArray(value) && value.every(Number.isInteger);
const isText = (value: unknown) => typeof value === 'string' && value.length <= 200;
const isValueText = ({ summary, entry, items }: ValueText, levels: number): boolean =>
  isText(summary) &&
  (entry === undefined || (Number.isFinite(entry.term) && isText(entry.request))) &&
  (items === undefined ||
    (levels > 0 && items.every(([key, item]) => isText(key) && isValueText(item, levels - 1))));

/** Validates a report, which is as untrusted as an effect. May throw if its shape is wrong. */
export const isProbeReport = ({ inputLines, notes }: ProbeReport): boolean =>
  areLines(inputLines) &&
  notes.every(
    ({ lines, changes }) =>
      areLines(lines) &&
      changes.every(([name, value]) => isText(name) && (value === null || isValueText(value, 2))),
  );

/** Validates an effect. The runtime shares its realm with the learner's code, so its output is untrusted. */
export function isEffect(value: unknown): value is SandboxEffect {
  if (!Array.isArray(value)) return false;
  const [type, first, second, third] = value;
  switch (type) {
    case 'transaction':
      return Array.isArray(first) && first.every((write) => Array.isArray(write) && isWrite(write));
    case 'send':
      return isName(first) && isName(second) && typeof third === 'object' && third !== null;
    case 'setTimer':
      return isName(first) && Number.isInteger(second) && second > 0;
    case 'clearTimer':
      return isName(first);
    case 'answer':
      return isName(first) && second !== undefined;
    case 'log':
    case 'show':
      return typeof first === 'string';
    case 'error':
      return typeof first === 'string' && isLine(second);
    default:
      return isWrite(value);
  }
}
