import { formatSuggestion } from '#/engine/sim';
import { getSide, isNumeric } from './comparison';
import { formatCard } from './format-design';
import type { CardPlace, CompiledFlow, Instruction, Item } from './program';
import {
  type Card,
  type Design,
  DesignError,
  type Flow,
  type IfCard,
  type Operand,
  type PartKind,
  type StoreCard,
  type TransactionCard,
} from './schema';

const OUTCOMES: readonly unknown[] = ['ok', 'refused', 'unknown'];

export const listParts = ({ parts }: Pick<Design, 'parts'>, ...kinds: PartKind[]): string[] =>
  Object.entries(parts).flatMap(([name, kind]) => (kinds.includes(kind) ? [name] : []));

/** @throws {DesignError} Unless `name` is one of `known`. The message starts with `place`. */
export function assertKnown(place: string, noun: string, name: string, known: readonly string[]): void {
  if (!known.includes(name))
    throw new DesignError(`${place}: There is no ${noun} “${name}”.${formatSuggestion(name, known)}`);
}

export const formatCardPlace = ({ flow, cardNumber }: CardPlace, card: Card): string =>
  `Flow “${flow}”, card ${cardNumber} (${formatCard(card)})`;

/** In a comparison, these two words ask whether a row exists. */
export const isReservedValue = (value: unknown): boolean => value === 'missing' || value === 'present';
export const RESERVED_VALUE = '“missing” and “present” can’t be stored as texts. Choose another word.';

/** A card can't stand where it is. */
export class CardError extends DesignError {
  constructor(
    readonly place: CardPlace,
    card: Card,
    readonly problem: string,
  ) {
    super(`${formatCardPlace(place, card)}: ${problem}`);
  }
}

/** A card uses an item before the flow has read it. */
export class UnreadItemError extends CardError {
  constructor(
    place: CardPlace,
    card: Card,
    readonly item: string,
  ) {
    super(place, card, `The flow can get here without reading “${item}”. Read it first.`);
  }
}

export const isStoreCard = (card: Card): card is StoreCard =>
  'read' in card || 'write' in card || 'delete' in card || 'change' in card;

export function getItemName(card: StoreCard): string {
  if ('read' in card) return card.read;
  if ('write' in card) return card.write;
  return 'delete' in card ? card.delete : card.change;
}

export function getOperand(card: Card): Operand | undefined {
  if ('if' in card) return getSide(card);
  if ('change' in card) return card.by;
  return 'value' in card ? card.value : undefined;
}

export const isReceivedValue = (operand: unknown): boolean =>
  typeof operand === 'object' && operand !== null && 'request' in operand;

/** Returns the items whose read value a card uses, without the cards inside it. */
function listUsedReads(card: Card): string[] {
  const operand = getOperand(card);
  const used = typeof operand === 'object' && 'read' in operand ? [operand.read] : [];
  if ('if' in card && card.if !== 'last') used.push(card.if);
  if ('only' in card && card.only === 'unchanged') used.push(getItemName(card));
  return used;
}

/** A test of the last step's outcome belongs to the card before it. */
const isOutcomeTest = (card: Card | undefined): boolean =>
  card !== undefined && 'if' in card && card.if === 'last';

class FlowCompiler {
  readonly code: Instruction[] = [];
  private readonly itemNames: readonly string[];
  private cardCount = 0;
  /** The database of the open transaction. */
  private database: string | null = null;
  /** The items that have been read on every way to the next card. */
  private readItems: readonly string[] = [];

  constructor(
    private readonly design: Design,
    private readonly items: ReadonlyMap<string, Item>,
    private readonly flow: Flow,
  ) {
    this.itemNames = [...items.keys()];
  }

  addCards(cards: readonly Card[]): void {
    let firstTest = this.code.length;
    for (const [index, card] of cards.entries()) {
      const hasNextTest = isOutcomeTest(card) && isOutcomeTest(cards[index + 1]);
      const place = { flow: this.flow.name, cardNumber: ++this.cardCount };
      this.validate(card, place);
      if ('if' in card) this.addIf(card, firstTest, hasNextTest);
      else if ('transaction' in card) this.addTransaction(card, place);
      else if (isStoreCard(card)) this.addStatement(card, place);
      else if ('call' in card)
        this.code.push({ ...place, kind: 'call', card, part: card.at, on: this.flow.on });
      else if ('publish' in card) this.code.push({ ...place, kind: 'publish', card, part: card.publish });
      else if ('ack' in card) this.code.push({ ...place, kind: 'ack', card, part: this.flow.on });
      else if ('reply' in card) this.code.push({ ...place, kind: 'reply', card });
      if ('stop' in card && card.stop) this.addStop();
      if (!hasNextTest) firstTest = this.code.length;
    }
  }

  addStop(): void {
    this.code.push({ kind: 'stop' });
    // No way leads on from here, so this branch takes nothing from what the other one has read.
    this.readItems = this.itemNames;
  }

  private validate(card: Card, cardPlace: CardPlace): void {
    const place = formatCardPlace(cardPlace, card);
    const { design, flow } = this;
    const assert = (condition: boolean, problem: string) => {
      if (!condition) throw new CardError(cardPlace, card, problem);
    };
    if (isStoreCard(card)) assertKnown(place, 'item', getItemName(card), this.itemNames);
    for (const item of listUsedReads(card)) {
      assertKnown(place, 'item', item, this.itemNames);
      if (!this.readItems.includes(item)) throw new UnreadItemError(cardPlace, card, item);
    }
    if ('if' in card && card.if === 'last') {
      assert(
        OUTCOMES.includes(getOperand(card)) && !isNumeric(card),
        'The last step can be "ok", "refused" or "unknown".',
      );
      assert(this.code.length > 0, 'There is no step to test. Put this card after one.');
    }
    if ('value' in card) assert(!isReservedValue(card.value), RESERVED_VALUE);
    if ('read' in card && card.lock)
      assert(
        this.items.get(card.read)?.store === this.database,
        'A lock needs a transaction in the item’s database. Put this card inside one.',
      );
    if ('transaction' in card) {
      const databases = listParts(design, 'database');
      assert(this.database === null, 'A transaction can’t contain another. Remove one of them.');
      assert(databases.length > 0, 'A transaction needs a database. Add one to "parts".');
      if (card.in !== undefined) assertKnown(place, 'database', card.in, databases);
    }
    if ('call' in card) assertKnown(place, 'outside service', card.at, listParts(design, 'outside'));
    if ('publish' in card) assertKnown(place, 'queue', card.publish, listParts(design, 'queue'));
    if ('ack' in card)
      assert(design.parts[flow.on] === 'queue', 'No message starts this flow. Remove this card.');
    if ('reply' in card) assert(flow.on === 'request', 'No request starts this flow. Remove this card.');
  }

  private addIf(card: IfCard, firstTest: number, hasNextTest: boolean): void {
    const branch = { kind: 'branch' as const, card, target: 0, firstTest, hasNextTest };
    const jump = { kind: 'jump' as const, target: 0 };
    const readBefore = this.readItems;
    this.code.push(branch);
    this.addCards(card.then);
    this.code.push(jump);
    branch.target = this.code.length;

    const readIfTrue = this.readItems;
    this.readItems = readBefore;
    this.addCards(card.else ?? []);
    jump.target = this.code.length;
    this.readItems = this.readItems.filter((item) => readIfTrue.includes(item));
  }

  private addTransaction(card: TransactionCard, place: CardPlace): void {
    const part = card.in ?? (listParts(this.design, 'database')[0] as string);
    this.database = part;
    this.addCards(card.transaction);
    this.database = null;
    this.code.push({ ...place, kind: 'commit', card, part });
  }

  private addStatement(card: StoreCard, place: CardPlace): void {
    const item = this.items.get(getItemName(card)) as Item;
    const isTransactional = item.store === this.database;
    this.code.push({ ...place, kind: 'statement', card, part: item.store, item, isTransactional });
    if ('read' in card || 'change' in card) this.readItems = [...this.readItems, item.name];
  }
}

/**
 * Flattens a flow's cards into instructions.
 * @throws {DesignError} Naming the first card that refers to something unknown, or can't stand where it is.
 */
export function compileFlow(design: Design, items: ReadonlyMap<string, Item>, flow: Flow): CompiledFlow {
  const { steps, ...trigger } = flow;
  const compiler = new FlowCompiler(design, items, flow);
  compiler.addCards(steps);
  compiler.addStop();
  const { code } = compiler;
  const usedReads = code.map((instruction) => ('card' in instruction ? listUsedReads(instruction.card) : []));
  return {
    ...trigger,
    code,
    liveReads: code.map((_, pc) => [...new Set(usedReads.slice(pc).flat())]),
    needsSubject: code.some((step) => step.kind === 'statement' && step.item.per !== undefined),
    needsRunKey: code.some((step) => step.kind === 'call' && step.card.key === 'run'),
  };
}
