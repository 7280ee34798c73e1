/** Finds and changes a name everywhere in a design. */

import { getSide } from '#/engine/designs/comparison';
import { getOperand } from '#/engine/designs/compile-flow';
import { normalizeName } from '#/engine/designs/normalize-name';
import { listFacts } from '#/engine/designs/promises';
import { type Design, DesignError } from '#/engine/designs/schema';
import { type Draft, listAllCards } from './card-tree';

export type NameKind = 'item' | 'part' | 'call' | 'user' | 'flow';

/** The fields that refer to each kind of name, in whatever card, operand, fact or declaration they are. */
const FIELDS: Readonly<Record<NameKind, readonly string[]>> = {
  item: ['read', 'write', 'delete', 'change', 'if', 'item', 'duplicated', 'unsaved'],
  part: ['in', 'at', 'publish', 'service', 'on'],
  call: ['call', 'undoes', 'effect'],
  user: ['user', 'askedAfter'],
  flow: ['asks'],
};

const RESERVED: Partial<Record<NameKind, readonly string[]>> = {
  item: ['last', '__proto__'],
  part: ['request', 'timer', '__proto__'],
};

function listReferences(design: Design, kind: NameKind, name: string) {
  const cards = listAllCards(design);
  const facts = design.promises.flatMap(listFacts);
  const holders: unknown[] = [
    ...cards,
    ...cards.map(getOperand),
    ...facts,
    ...facts.map((fact) => 'item' in fact && getSide(fact)),
    ...design.promises,
    ...design.flows,
    ...(design.users ?? []),
    ...Object.values(design.items ?? {}),
  ];
  return holders
    .filter((holder): holder is Record<string, unknown> => typeof holder === 'object')
    .flatMap((holder) =>
      FIELDS[kind].filter((field) => holder[field] === name).map((field) => ({ holder, field })),
    );
}

/** Counts the cards, flows, items and promises that use a name. */
export const countUses = (design: Design, kind: NameKind, name: string): number =>
  listReferences(design, kind, name).length;

export function listNames(design: Design, kind: NameKind): string[] {
  switch (kind) {
    case 'item':
      return Object.keys(design.items ?? {});
    case 'part':
      return Object.keys(design.parts);
    case 'call':
      return [...new Set(listAllCards(design).flatMap((card) => ('call' in card ? card.call : [])))];
    case 'user':
      return (design.users ?? []).map(({ name }) => name);
    case 'flow':
      return design.flows.map(({ name }) => name);
  }
}

/** Returns `name`, with a number if it is taken. */
export function findFreeName(design: Design, kind: NameKind, name: string): string {
  const taken = listNames(design, kind);
  let free = normalizeName(name);
  for (let number = 2; taken.includes(free); number++) free = normalizeName(`${name} ${number}`);
  return free;
}

/** @throws {DesignError} If the name is taken or reserved. */
export function assertFree(design: Design, kind: NameKind, name: string): void {
  if (RESERVED[kind]?.includes(name))
    throw new DesignError(`The name “${name}” is reserved. Choose another.`);
  if (listNames(design, kind).includes(name))
    throw new DesignError(`Another ${kind} is called “${name}”. Choose another name.`);
}

/**
 * Renames something in its cards and promises.
 * @throws {DesignError} If the new name is taken or reserved.
 */
export function rename(draft: Draft<Design>, kind: NameKind, from: string, to: string): void {
  assertFree(draft, kind, to);
  for (const { holder, field } of listReferences(draft, kind, from)) holder[field] = to;
  const renameKey = <Value>(record: Record<string, Value>) =>
    Object.fromEntries(Object.entries(record).map(([key, value]) => [key === from ? to : key, value]));
  if (kind === 'item') draft.items = renameKey(draft.items ?? {});
  if (kind === 'part') {
    draft.parts = renameKey(draft.parts);
    draft.reliable = draft.reliable?.map((part) => (part === from ? to : part));
  }
  if (kind === 'user' || kind === 'flow')
    for (const entry of draft[`${kind}s`] ?? []) if (entry.name === from) entry.name = to;
}
