import { z } from '#/engine/scenario/schema/zod';
import { cardSchemas, type Design, designSchema } from '../schema';

const CARD_KINDS = Object.keys(cardSchemas) as (keyof typeof cardSchemas)[];

function validateCard(data: unknown): void {
  const card = z.record(z.string(), z.unknown()).parse(data);
  const kind = CARD_KINDS.find((key) => key in card);
  if (!kind) throw new Error(`There is no such card: ${JSON.stringify(card)}`);
  cardSchemas[kind].parse(card);
  for (const block of [card.transaction, card.then, card.else])
    if (Array.isArray(block)) block.forEach(validateCard);
}

/**
 * Reads a test case, and checks its form. `compileDesign` checks what its names refer to.
 * @throws {Error} If the text isn't the JSON of a design.
 */
export function parseDesign(text: string): Design {
  const design = designSchema.parse(JSON.parse(text));
  for (const { steps } of design.flows) steps.forEach(validateCard);
  return design as Design;
}
