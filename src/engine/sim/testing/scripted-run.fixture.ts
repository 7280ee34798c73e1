/** Test helpers that build simulations of the scripted protocol and format traces as readable lines. */

import type { NodeConfig, ScriptItem, SimulationConfig } from '../config';
import type { LinkRules, OperationCall } from '../faults/command';
import type { SimulationOptions } from '../runtime/core';
import { Simulation } from '../runtime/simulation';
import type { Entry, EntryType } from '../trace/entry';
import { type Json, nodeId } from '../values';
import { type Action, scriptedProtocol } from './scripted-protocol.fixture';

export const [a, b, c] = [nodeId('a'), nodeId('b'), nodeId('c')];

/** A client call that makes `node` execute `actions` at time `at`, in microseconds. */
export type ScriptedCall = readonly [at: number, node: string, ...actions: Action[]];

/** Creates a call that executes the given actions. */
export const createCall = (...actions: Action[]): OperationCall => ({
  f: 'do',
  value: actions as Json,
});

export interface ScriptedOptions {
  /** One letter per node. Defaults to `ab`. */
  readonly nodes?: string;
  readonly rules?: Partial<LinkRules>;
  readonly back?: Partial<LinkRules>;
  readonly seed?: number;
  readonly script?: readonly ScriptItem[];
  readonly durable?: SimulationConfig['durable'];
  readonly stop?: SimulationConfig['stop'];
  readonly clocks?: Readonly<Record<string, Omit<NodeConfig, 'id' | 'role'>>>;
}

/** Creates a fully connected network of scripted nodes. Links have 10 ms latency by default. */
export function scriptedConfig(
  calls: readonly ScriptedCall[],
  setup: ScriptedOptions = {},
): SimulationConfig {
  const { nodes = 'ab', rules = {}, back, seed = 1, script = [], durable, stop, clocks } = setup;
  const names = [...nodes].map(nodeId);
  return {
    seed,
    nodes: names.map((id) => ({ id, role: 'scripted', ...clocks?.[id] })),
    links: names.flatMap((from, i) =>
      names.slice(i + 1).map((to) => ({ between: [from, to] as const, rules, ...(back ? { back } : {}) })),
    ),
    workload: calls.map(([at, node, ...actions]) => ({ at, node: nodeId(node), op: createCall(...actions) })),
    script,
    ...(durable ? { durable } : {}),
    ...(stop ? { stop } : {}),
  };
}

/** Creates a simulation of scripted nodes without running it. */
export const createScriptedRun = (
  calls: readonly ScriptedCall[],
  setup: ScriptedOptions = {},
  options: SimulationOptions = {},
): Simulation => new Simulation(scriptedConfig(calls, setup), scriptedProtocol, options);

/** Formats an entry's message as `hi 1 a>b`, or `hi 1/2 a>b` for its second copy. */
function formatMessage(entry: Entry): string {
  if (!('from' in entry)) return '';
  const copy = entry.copy > 0 ? `/${entry.copy}` : '';
  return ` ${entry.kind} ${entry.nth}${copy} ${entry.from}>${entry.to}`;
}

const OMITTED_FIELDS = new Set([
  'id',
  'event',
  'at',
  'node',
  'local',
  'cause',
  'type',
  'from',
  'to',
  'kind',
  'nth',
  'copy',
  // `request` only repeats the fields of the `invoked` entry.
  'request',
]);

/** Formats an entry as its time in microseconds, node, type and remaining fields. */
export function formatEntry(entry: Entry): string {
  const fields = Object.entries(entry)
    .filter(([key, value]) => !OMITTED_FIELDS.has(key) && value !== null)
    .filter(([key]) => key !== 'value' || entry.type !== 'queued')
    .map(([key, value]) => ` ${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`);
  const location = entry.node === null || 'from' in entry ? '' : ` ${entry.node}`;
  return `${entry.at}${location} ${entry.type}${formatMessage(entry)}${fields.join('')}`;
}

/** Formats the entries of the given types, omitting message bodies. */
export function formatEntries(trace: readonly Entry[], ...types: readonly EntryType[]): string[] {
  return trace
    .filter((entry) => types.includes(entry.type))
    .map((entry) => formatEntry('body' in entry ? { ...entry, body: null } : entry));
}
