import {
  assertKnown,
  compileFlow,
  formatCardPlace,
  getOperand,
  isReservedValue,
  listParts,
  RESERVED_VALUE,
} from './compile-flow';
import {
  type Item,
  isStep,
  MAX_KEYS,
  MIN_MESSAGE_COPIES,
  NO_USER,
  type Program,
  type Slot,
  type Step,
} from './program';
import { listFactItems, listFacts } from './promises';
import { type Design, DesignError, FAILURE_KINDS } from './schema';
import { validateNumbers } from './validate-numbers';

const TRIGGERS = ['request', 'timer'];
/** How many of its largest amounts a sum can go beyond the largest number in the design. */
const NUMBER_MARGIN = 7;

function assertUnique(noun: string, entries: readonly { readonly name: string }[]): void {
  const names = entries.map(({ name }) => name);
  const repeated = names.find((name, i) => names.indexOf(name) < i);
  if (repeated) throw new DesignError(`Two ${noun} are called “${repeated}”. Rename one of them.`);
}

function validateDeclarations(design: Design): void {
  const { flows, users = [], items = {} } = design;
  const queues = listParts(design, 'queue');
  assertUnique('flows', flows);
  assertUnique('users', users);
  for (const queue of queues)
    if (TRIGGERS.includes(queue))
      throw new DesignError(`Queue “${queue}”: This name is reserved. Rename it.`);
  for (const [name, item] of Object.entries(items)) {
    const place = `Item “${name}”`;
    if (name === 'last') throw new DesignError(`${place}: This name is reserved. Rename it.`);
    if (item.per && users.length === 0)
      throw new DesignError(`${place}: It is per ${item.per}, so add a user.`);
    if (isReservedValue(item.start)) throw new DesignError(`${place}: ${RESERVED_VALUE}`);
    assertKnown(place, 'database or cache', item.in, listParts(design, 'database', 'cache'));
  }
  for (const { name, service, on, removes } of flows) {
    const place = `Flow “${name}”`;
    assertKnown(place, 'service', service, listParts(design, 'service'));
    assertKnown(place, 'trigger', on, [...TRIGGERS, ...queues]);
    if (removes && !queues.includes(on))
      throw new DesignError(`${place}: No message starts it. Leave out "removes".`);
  }
  for (const part of design.reliable ?? [])
    assertKnown('"reliable"', 'part', part, Object.keys(design.parts));
  const requestFlows = flows.filter(({ on }) => on === 'request').map(({ name }) => name);
  for (const { name, asks, value } of users) {
    assertKnown(`User “${name}”`, 'request flow', asks, requestFlows);
    if (isReservedValue(value)) throw new DesignError(`User “${name}”: ${RESERVED_VALUE}`);
  }
}

/** A misspelt name would make a promise that nothing can break. */
function validateReferences({ design, items, users, steps }: Program, otherEffects: readonly string[]): void {
  const calls = steps.filter((step) => step.kind === 'call');
  const effects = [...new Set([...calls.map(({ card }) => card.call), ...otherEffects])];
  const userNames = users.map(({ name }) => name);
  for (const call of calls)
    if (call.card.undoes) assertKnown(formatCardPlace(call, call.card), 'call', call.card.undoes, effects);
  for (const [index, promise] of design.promises.entries()) {
    const place = `Promise ${index + 1}`;
    for (const fact of listFacts(promise)) {
      if (fact.user) assertKnown(place, 'user', fact.user, userNames);
      if ('askedAfter' in fact) assertKnown(place, 'user', fact.askedAfter, userNames);
      if ('told' in fact && users.length === 0)
        throw new DesignError(`${place}: It is about a user, so add one.`);
      if ('effect' in fact) assertKnown(place, 'call', fact.effect, effects);
      for (const item of listFactItems(fact)) assertKnown(place, 'item', item, [...items.keys()]);
    }
  }
}

function allocateSlots({ items: declared = {}, users = [] }: Design): Pick<Program, 'items' | 'slots'> {
  const items = new Map<string, Item>();
  const slots: Slot[] = [];
  for (const [name, { in: store, per, start }] of Object.entries(declared)) {
    const item = { name, store, per, start, firstSlot: slots.length };
    items.set(name, item);
    for (const user of per ? [NO_USER, ...users.keys()] : [NO_USER])
      for (let key = 0; key < (per === 'key' ? MAX_KEYS : 1); key++) slots.push({ item, user, key });
  }
  return { items, slots };
}

function findLargestNumber(data: unknown): number {
  if (typeof data === 'number') return Math.abs(data);
  return typeof data === 'object' && data !== null
    ? Math.max(1, ...Object.values(data).map(findLargestNumber))
    : 1;
}

function getMaxNumber({ items, users, flows, promises }: Design, steps: readonly Step[]): number {
  const largest = findLargestNumber([items, users, flows, promises]);
  const amounts = steps.map(({ card }) => {
    const operand = getOperand(card);
    if ('change' in card) return typeof operand === 'number' ? operand : largest;
    return typeof operand === 'object' && 'read' in operand ? operand.plus : 0;
  });
  return largest + NUMBER_MARGIN * findLargestNumber(amounts);
}

/**
 * Prepares a design for the interpreter.
 * @param otherEffects Calls that a promise may name although no card makes them, such as those in a brief's tray.
 * @throws {DesignError} Naming the first card, flow, item, user or promise that is wrong.
 */
export function compileDesign(design: Design, otherEffects: readonly string[] = []): Program {
  validateDeclarations(design);
  const { items, slots } = allocateSlots(design);
  const flows = design.flows.map((flow) => compileFlow(design, items, flow));
  const steps = flows.flatMap(({ code }) => code.filter(isStep));
  const limits = design.promises.map((promise) => ('atMost' in promise ? promise.atMost : 0));
  const maxCopies = Math.max(1, ...limits) + 1;
  const program: Program = {
    design,
    items,
    slots,
    flows,
    users: design.users ?? [],
    steps,
    failureKinds: new Set(FAILURE_KINDS.filter((kind) => !design.without?.includes(kind))),
    tracksOrder: design.promises.flatMap(listFacts).some((fact) => 'askedAfter' in fact),
    maxCopies,
    maxMessageCopies: Math.max(MIN_MESSAGE_COPIES, maxCopies),
    maxNumber: getMaxNumber(design, steps),
  };
  validateReferences(program, otherEffects);
  validateNumbers(program);
  return program;
}
