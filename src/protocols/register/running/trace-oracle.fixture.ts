/** What the oracles of the account, the prices and the dimmer share. */

import { expect } from 'vitest';
import { type Claim, parseMs, splitNames, type TracedMessage } from '#/engine/running/trace-oracle.fixture';
import type { Entry, Json } from '#/engine/sim';
import { readCell } from '../cell';
import type { ReplicaRecord } from '../types';

/** Returns a replica's value just before an entry. */
export function readCopy(trace: readonly Entry[], node: string, before: number, initial: Json): Json {
  const saved = trace.findLast(
    (entry) => entry.type === 'persisted' && entry.node === node && entry.id < before,
  );
  const cell = saved?.type === 'persisted' ? (saved.value as ReplicaRecord).cells[''] : undefined;
  return cell ? readCell(cell) : initial;
}

/**
 * What can be said of any request that failed.
 * @param messages Those of the request.
 * @param getId Turns a node's name into its id.
 */
export function listFailureClaims(
  trace: readonly Entry[],
  messages: readonly TracedMessage[],
  getId: (name: string) => string,
): Claim[] {
  const [request] = messages;
  const rejection = messages.find(({ sent }) => sent.kind === 'rejection')?.sent;
  const listWith = (name: string) =>
    messages.filter(({ sent }) => sent.from === getId(name) || sent.to === getId(name));
  const expectFate = (fate: string) => (names: string) => {
    for (const name of splitNames(names)) expect(listWith(name).map((other) => other.fate)).toContain(fate);
  };
  const name = '(?:New York|[A-Z]\\w*)';
  const names = `(${name}(?:(?:, ${name})* and ${name})?)`;
  return [
    [
      new RegExp(`(?:Replica |Server )?${names} gave up after (\\d+\\sms), because`),
      (name, wait) => {
        expect(rejection?.from).toBe(getId(name));
        expect((Number(rejection?.at) - Number(request?.end?.at)) / 1000).toBe(parseMs(wait));
      },
    ],
    [new RegExp(`the links? to ${names} (?:was|were) cut`), expectFate('cut')],
    [new RegExp(`(?:a message|messages) to or from ${names} (?:was|were) lost`), expectFate('lost')],
    [new RegExp(`(?:Replica |Server )?${names} (?:was|were) down`), expectFate('receiver down')],
    [
      new RegExp(`the exchange with ${names} took longer than that`),
      (list) => {
        for (const name of splitNames(list))
          expect(Number(listWith(name).at(-1)?.end?.id ?? Infinity)).toBeGreaterThan(Number(rejection?.id));
      },
    ],
    [
      new RegExp(`(?:Replica |Server )?${names} crashed before it could answer`),
      (name) => {
        expect(request?.fate).toBe('delivered');
        expect(messages.map(({ sent }) => sent.to)).not.toContain(request?.sent.from);
        const crash = trace.find(
          ({ type, node, id }) => type === 'crashed' && node === getId(name) && id > Number(request?.end?.id),
        );
        expect(Number(crash?.at) - Number(request?.sent.at)).toBeLessThan(1_000_000);
      },
    ],
  ];
}
