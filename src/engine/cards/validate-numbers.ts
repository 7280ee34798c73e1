/** Refuses to order or add texts. By the alphabet, “pending” would be higher than “paid”. */

import { getSide, isNumeric } from './comparison';
import { CardError } from './compile-flow';
import type { Program } from './program';
import { listFacts } from './promises';
import { type Card, type Constant, DesignError, type Flow, type Operand } from './schema';

/** Any value but a number, or undefined if there can be none. */
type Text = Exclude<Constant, number> | undefined;

const findText = (values: readonly (Constant | undefined)[]): Text =>
  values.filter((value) => typeof value !== 'number').find((value) => value !== undefined);

/** Follows texts from where the design states them, through every card that saves or publishes them. */
class TextTracker {
  readonly byItem = new Map<string, Text>();
  private readonly byQueue = new Map<string, Text>();

  constructor(private readonly program: Program) {
    for (const { name, start } of program.items.values()) this.byItem.set(name, findText([start]));
    // Each round takes a text at least one card further.
    for (const _ of program.steps)
      for (const flow of program.flows)
        for (const instruction of flow.code) if ('card' in instruction) this.follow(instruction.card, flow);
  }

  find(operand: Operand, { name, on }: Pick<Flow, 'name' | 'on'>): Text {
    if (typeof operand !== 'object') return findText([operand]);
    if ('read' in operand) return operand.plus ? undefined : this.byItem.get(operand.read);
    const senders = this.program.users.filter(({ asks }) => asks === name || on === 'timer');
    return this.byQueue.get(on) ?? findText(senders.map(({ value }) => value));
  }

  private follow(card: Card, flow: Pick<Flow, 'name' | 'on'>): void {
    const { byItem, byQueue } = this;
    if ('write' in card) byItem.set(card.write, byItem.get(card.write) ?? this.find(card.value ?? 1, flow));
    if ('publish' in card)
      byQueue.set(
        card.publish,
        byQueue.get(card.publish) ?? this.find(card.value ?? { request: true }, flow),
      );
  }
}

function listNumericOperands(card: Card): Operand[] {
  if ('if' in card) return isNumeric(card) ? [{ read: card.if }, getSide(card)] : [];
  if ('write' in card) return card.only === 'higher' ? [card.value ?? 1, { read: card.write }] : [];
  return 'change' in card ? [card.by] : [];
}

const formatComparisonProblem = (text: Text): string =>
  `Only numbers are higher or lower, and this can compare “${text}”. Use numbers, such as a version.`;

/** Lists cards in reading order, which is the order of their numbers. */
const flattenCards = (cards: readonly Card[]): Card[] =>
  cards.flatMap((card) => {
    if ('transaction' in card) return [card, ...flattenCards(card.transaction)];
    return 'if' in card ? [card, ...flattenCards([...card.then, ...(card.else ?? [])])] : card;
  });

/** @throws {DesignError} Naming the first card or promise that needs a number, and can get something else. */
export function validateNumbers(program: Program): void {
  const { design, users } = program;
  const texts = new TextTracker(program);
  for (const flow of design.flows)
    for (const [index, card] of flattenCards(flow.steps).entries()) {
      const text = findText(listNumericOperands(card).map((operand) => texts.find(operand, flow)));
      if (text === undefined) continue;
      const problem =
        'change' in card ? `The amount can be “${text}”. Use a number.` : formatComparisonProblem(text);
      throw new CardError({ flow: flow.name, cardNumber: index + 1 }, card, problem);
    }
  for (const [index, promise] of design.promises.entries())
    for (const fact of listFacts(promise)) {
      if (!('item' in fact) || !isNumeric(fact)) continue;
      const values = [{ item: fact.item }, getSide(fact)].flatMap((side) => {
        if (typeof side !== 'object') return side;
        if ('item' in side) return texts.byItem.get(side.item);
        return users.filter(({ name }) => name === (fact.user ?? name)).map(({ value }) => value);
      });
      const text = findText(values);
      if (text !== undefined) throw new DesignError(`Promise ${index + 1}: ${formatComparisonProblem(text)}`);
    }
}
