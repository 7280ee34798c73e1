import { formatIssues } from '#/engine/scenario/schema/format-issues';
import { formatSuggestion } from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import { normalizeName } from './normalize-name';
import { listFacts } from './promises';
import { cardSchemas, DESIGN_VERSION, type Design, DesignError, designSchema } from './schema';

const MAX_CHARACTERS = 200_000;
/** Also bounds the depth of every recursion over cards. */
const MAX_CARDS_PER_FLOW = 100;
/** Far more than a search can finish, and few enough to show at once. */
const MAX_SIZE = 200;
const NOTES = ['about', 'source', 'expected', 'inPractice'];
const CARD_KINDS = Object.keys(cardSchemas) as (keyof typeof cardSchemas)[];

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const formatProblems = (error: { readonly issues: readonly unknown[] }) =>
  `${formatIssues(error).join('; ').slice(0, 500)}.`;

/** Every text but a note is a keyword, a name or a value. Parts and items have their names as keys. */
function reviveNames(key: string, value: unknown): unknown {
  if (typeof value === 'string') return NOTES.includes(key) ? value : normalizeName(value);
  if (!isRecord(value)) return value;
  const entries = new Map(Object.entries(value).map(([name, entry]) => [normalizeName(name), entry]));
  if (entries.size < Object.keys(value).length)
    throw new DesignError('Two names differ only in invisible characters. Rename one of them.');
  return Object.fromEntries(entries);
}

function parseJson(text: string): unknown {
  if (text.length > MAX_CHARACTERS)
    throw new DesignError(
      `The design is too long. Keep it under ${formatNumber(MAX_CHARACTERS)} characters.`,
    );
  try {
    return JSON.parse(text, reviveNames);
  } catch (error) {
    if (error instanceof DesignError) throw error;
    throw new DesignError(`The design is not valid JSON. ${(error as SyntaxError).message}.`, {
      cause: error,
    });
  }
}

/** Returns how many there are. */
function validateCards(flowName: string, steps: readonly unknown[]): number {
  let count = 0;
  const validate = (card: unknown): void => {
    const place = `Flow “${flowName}”, card ${++count}`;
    if (count > MAX_CARDS_PER_FLOW)
      throw new DesignError(`${place}: A flow may have at most ${MAX_CARDS_PER_FLOW} cards.`);
    if (!isRecord(card))
      throw new DesignError(`${place}: Write a card as an object, such as {"read": "seat"}.`);
    const kind = CARD_KINDS.find((key) => key in card);
    if (!kind) {
      const key = Object.keys(card)[0]?.slice(0, 60) ?? '';
      throw new DesignError(`${place}: There is no card “${key}”.${formatSuggestion(key, CARD_KINDS)}`);
    }
    const { error } = cardSchemas[kind].safeParse(card);
    const subject = card[kind];
    const label = typeof subject === 'string' ? `${kind} ${subject.slice(0, 60)}` : kind;
    if (error) throw new DesignError(`${place} (${label}): ${formatProblems(error)}`);
    for (const block of [card.transaction, card.then, card.else])
      if (Array.isArray(block)) block.forEach(validate);
  };
  steps.forEach(validate);
  return count;
}

/**
 * Reads a design file, and checks its form. `compileDesign` checks what its names refer to.
 * @throws {DesignError} If the text is too long, of another version, or damaged.
 */
export function parseDesign(text: string): Design {
  const json = parseJson(text);
  if (!isRecord(json)) throw new DesignError('Write a design as an object with "parts" and "flows".');
  if (typeof json.version === 'number' && json.version > DESIGN_VERSION)
    throw new DesignError(
      `The design has version ${json.version}, and this release reads version ${DESIGN_VERSION}. Update Faultline.`,
    );
  // Release 1.2 recorded here which endings were accepted.
  delete json.accepts;
  const result = designSchema.safeParse({ promises: [], ...json });
  if (!result.success) throw new DesignError(formatProblems(result.error));
  const { flows, promises } = result.data;
  const cardCount = flows.reduce((sum, { name, steps }) => sum + validateCards(name, steps), 0);
  if (cardCount + promises.flatMap(listFacts).length > MAX_SIZE)
    throw new DesignError(
      `A design may have at most ${MAX_SIZE} cards and conditions of promises in all. Split it.`,
    );
  return result.data as Design;
}
