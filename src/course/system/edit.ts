/** Changes to a system. Each keeps it valid, so that it can always be saved and simulated. */

import {
  type Call,
  createCall,
  createPart,
  findReachable,
  getPart,
  getTotalPerSecond,
  hasWorkers,
  isService,
  listCallsFrom,
  MAX_CALLS,
  MAX_SIMULATED_PER_SECOND,
  mayCall,
  type Part,
  type PartType,
  RANGES,
  type RequestKind,
  type System,
} from './system';

function createId(prefix: string, items: readonly { readonly id: string }[]): string {
  let number = 1;
  while (items.some(({ id }) => id === `${prefix}${number}`)) number++;
  return `${prefix}${number}`;
}

function createName(base: string, items: readonly { readonly name: string }[]): string {
  let name = base;
  for (let number = 2; items.some((item) => item.name === name); number++) name = `${base} ${number}`;
  return name;
}

const changeItem = <T extends { readonly id: string }>(items: readonly T[], id: string, change: Partial<T>) =>
  items.map((item) => (item.id === id ? { ...item, ...change } : item));

export const changePart = (system: System, id: string, change: Partial<Part>): System => ({
  ...system,
  parts: changeItem(system.parts, id, change),
});
export const changeCall = (system: System, id: string, change: Partial<Call>): System => ({
  ...system,
  calls: changeItem(system.calls, id, change),
});
export const changeKind = (system: System, id: string, change: Partial<RequestKind>): System => ({
  ...system,
  kinds: changeItem(system.kinds, id, change),
});

/** Lists the parts that a part can get a new call to, without a cycle. */
export const listCallees = (system: System, from: Part): Part[] =>
  system.calls.length >= MAX_CALLS
    ? []
    : system.parts.filter((to) => mayCall(from, to) && !findReachable(system, to.id).has(from.id));

/** Appends a call. The new call is the last of the result's. */
export function addCall(system: System, from: string, to: string): System {
  const types = [getPart(system, from).type, getPart(system, to).type];
  const isToCache = types[1] === 'cache';
  const call = createCall(from, to, {
    id: createId('c', system.calls),
    isOptional: isToCache,
    effect: types.includes('queue') ? 'changes' : 'reads',
    timeoutMs: isToCache ? 100 : 2000,
  });
  return { ...system, calls: [...system.calls, call] };
}

export const removeCall = (system: System, id: string): System => ({
  ...system,
  calls: system.calls.filter((call) => call.id !== id),
});

/** Swaps a call with the one that its caller makes before it. */
export function moveCallUp(system: System, id: string): System {
  const index = system.calls.findIndex((call) => call.id === id);
  const call = system.calls[index] as Call;
  const earlier = system.calls.findLastIndex(({ from }, i) => i < index && from === call.from);
  if (earlier < 0) return system;
  return { ...system, calls: system.calls.with(index, system.calls[earlier] as Call).with(earlier, call) };
}

const DEFAULT_NAMES: Readonly<Record<PartType, string>> = {
  threads: 'Service',
  loop: 'Service',
  database: 'Database',
  cache: 'Cache',
  queue: 'Queue',
};

/** Appends a part, and a call to it. A cache goes in front of the caller's first read from a database. */
export function addPart(system: System, type: PartType, callerId: string): System {
  const part = createPart(createId('p', system.parts), createName(DEFAULT_NAMES[type], system.parts), {
    type,
  });
  const next = addCall({ ...system, parts: [...system.parts, part] }, callerId, part.id);
  const read = listCallsFrom(system, callerId).find(
    ({ to, effect }) => effect === 'reads' && getPart(system, to).type === 'database',
  );
  if (type !== 'cache' || !read) return next;
  const toCache = { ...(next.calls.at(-1) as Call), skips: read.skips };
  const fromCache = { ...read, from: part.id, skips: [] };
  return { ...next, calls: system.calls.flatMap((call) => (call === read ? [toCache, fromCache] : call)) };
}

/** Whether a part can go, which needs another service for the requests that start at it. */
export const canRemovePart = (system: System, id: string): boolean =>
  system.parts.some((part) => part.id !== id && isService(part));

export function removePart(system: System, id: string): System {
  const parts = system.parts.filter((part) => part.id !== id);
  const entry = (parts.find(isService) as Part).id;
  return {
    ...system,
    parts,
    calls: system.calls.filter(({ from, to }) => from !== id && to !== id),
    kinds: system.kinds.map((kind) => (kind.entry === id ? { ...kind, entry } : kind)),
  };
}

export function addKind(system: System): System {
  const { kinds } = system;
  const entry = (kinds[0] as RequestKind).entry;
  return {
    ...system,
    kinds: [...kinds, { id: createId('k', kinds), name: createName('Request', kinds), perSecond: 5, entry }],
  };
}

export const removeKind = (system: System, id: string): System => ({
  ...system,
  kinds: system.kinds.filter((kind) => kind.id !== id),
  calls: system.calls.map((call) => ({ ...call, skips: call.skips.filter((skipped) => skipped !== id) })),
});

/** Returns the least whole number that brings the users' requests down to what can be simulated. */
export function getDivisor(system: System): number {
  let divisor = Math.ceil(getTotalPerSecond(system) / MAX_SIMULATED_PER_SECOND);
  // Small rates are rounded up to their minimum.
  while (getTotalPerSecond(divideSystem(system, divisor).system) > MAX_SIMULATED_PER_SECOND) divisor++;
  return divisor;
}

/**
 * Divides rates, workers, queue limits and bulkheads. Workers are rounded down, so no part gains room unless it would
 * have less than one worker.
 * @returns With the result, the parts that did gain room, and those that lost over a tenth of their workers' share.
 */
export function divideSystem(
  system: System,
  divisor: number,
): { readonly system: System; readonly roomier: Part[]; readonly tighter: Part[] } {
  const divide = (count: number) => (count === 0 ? 0 : Math.max(1, Math.floor(count / divisor)));
  return {
    system: {
      ...system,
      kinds: system.kinds.map((kind) => ({
        ...kind,
        perSecond: Math.max(RANGES.perSecond[0], Math.floor((kind.perSecond / divisor) * 10) / 10),
      })),
      parts: system.parts.map((part) => ({
        ...part,
        workers: divide(part.workers),
        queueLimit: divide(part.queueLimit),
      })),
      calls: system.calls.map((call) => ({ ...call, bulkhead: divide(call.bulkhead) })),
    },
    tighter: system.parts.filter(
      (part) => hasWorkers(part) && divide(part.workers) * divisor < part.workers * 0.9,
    ),
    roomier: system.parts.filter((part) => hasWorkers(part) && part.workers < divisor),
  };
}
