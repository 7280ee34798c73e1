/** A design as text, for reading and keeping. It needn't compile. */

import { formatCard, formatProperty, formatRetries } from '#/engine/designs/format-design';
import type { Card, Design, Flow, User } from '#/engine/designs/schema';
import { capitalize, formatList } from '#/engine/text';

/** A line of text, with the lines that are indented below it. */
export interface OutlineEntry {
  readonly text: string;
  readonly entries: readonly OutlineEntry[];
}

const createEntry = (text: string, entries: readonly OutlineEntry[] = []): OutlineEntry => ({
  text,
  entries,
});

/** Names the part that a card uses, where neither its words nor its item do. */
function formatPart(card: Card): string {
  if ('call' in card) return ` (at ${card.at})`;
  if ('publish' in card) return ` (to ${card.publish})`;
  return 'transaction' in card && card.in ? ` (in ${card.in})` : '';
}

function outlineCards(cards: readonly Card[], on: string): OutlineEntry[] {
  return cards.flatMap((card) => {
    const text = capitalize(formatCard(card, on)) + formatPart(card);
    if ('transaction' in card) return createEntry(text, outlineCards(card.transaction, on));
    if (!('if' in card)) return createEntry(text);
    const otherwise = card.else?.length ? [createEntry('Else', outlineCards(card.else, on))] : [];
    return [createEntry(text, outlineCards(card.then, on)), ...otherwise];
  });
}

function formatTrigger({ name, service, on, removes }: Flow): string {
  if (on === 'request') return `${service}, on the request “${name}”`;
  if (on === 'timer') return `${service} runs “${name}” on a timer`;
  return `${service} runs “${name}” on a message from ${on}${removes ? ', which is removed on delivery' : ''}`;
}

const formatUser = (user: User): string =>
  `${user.name} sends “${user.asks}”${user.value === undefined ? '' : ` with the value ${user.value}`}, and ${formatRetries(user)}.`;

const listItems = ({ items = {} }: Design): string[] =>
  Object.entries(items).map(
    ([name, { in: store, per, start = 'missing' }]) =>
      `${name} is in ${store}, ${per ? `one per ${per}` : 'shared by all users'}. At first, it is ${start}.`,
  );

const listAssumptions = ({ reliable = [], without = [] }: Design): string[] => [
  ...reliable.map((part) => `${part} never fails.`),
  ...(without.length > 0 ? [`These failures are left out: ${formatList([...new Set(without)])}.`] : []),
];

/** Returns a section for each flow, and then those for the users, items, promises and assumptions that it has. */
export function outlineDesign(design: Design): OutlineEntry[] {
  const { flows, users = [], promises } = design;
  const sections = {
    Users: users.map(formatUser),
    Items: listItems(design),
    Promises: promises.map(formatProperty),
    Assumptions: listAssumptions(design),
  };
  return [
    ...flows.map((flow) => createEntry(formatTrigger(flow), outlineCards(flow.steps, flow.on))),
    ...Object.entries(sections)
      .filter(([, lines]) => lines.length > 0)
      .map(([heading, lines]) =>
        createEntry(
          heading,
          lines.map((line) => createEntry(line)),
        ),
      ),
  ];
}
