/**
 * What each copy of the list holds (its *payload*), and the rules by which two payloads become one. Every addition has a tag of its
 * own, such as "ham S1", so that a deletion can name the additions that it has seen. The rules are those of M. Shapiro and others,
 * "A comprehensive study of convergent and commutative replicated data types" (2011), and keep one shape of payload.
 */

/** A type and not an interface, so that it counts as JSON. */
export type Payload = {
  /** Additions that are on the list. */
  readonly tags: readonly string[];
  /** Additions that somebody has deleted. */
  readonly removed: readonly string[];
  /** The largest number in any tag that it has heard of. */
  readonly n: number;
  /** When the list was changed last, and by whom. */
  readonly last: { readonly at: number; readonly by: string };
};

export const MERGES = ['last writer wins', 'grow-only set', 'two-phase set', 'observed-remove set'] as const;
export type Merge = (typeof MERGES)[number];

/** A list that nobody has changed yet. */
export const first = (...items: readonly string[]): Payload => ({
  tags: items.map((item) => `${item} 0`),
  removed: [],
  n: 0,
  last: { at: 0, by: '' },
});

export const itemOf = (tag: string): string => tag.slice(0, tag.lastIndexOf(' '));

/** The list as people see it: each item once. */
export const itemsOf = ({ tags }: Payload): readonly string[] => [...new Set(tags.map(itemOf))];

const union = (a: readonly string[], b: readonly string[]): readonly string[] =>
  [...new Set([...a, ...b])].sort();

type Last = Payload['last'];

export interface Change {
  readonly next: Payload;
  /** The additions that it is about. */
  readonly tags: readonly string[];
}

export const added = (list: Payload, item: string, last: Last): Change => {
  const n = list.n + 1;
  const tags = [`${item} ${last.by}${n}`];
  return { next: { ...list, tags: union(list.tags, tags), n, last }, tags };
};

/** Deletes every addition of the item that this copy has seen, and no other. */
export const removed = (list: Payload, item: string, last: Last): Change => {
  const tags = list.tags.filter((tag) => itemOf(tag) === item);
  const left = list.tags.filter((tag) => !tags.includes(tag));
  return { next: { tags: left, removed: union(list.removed, tags), n: list.n, last }, tags };
};

const isAfter = (a: Last, b: Last): boolean => (a.at === b.at ? a.by > b.by : a.at > b.at);

/** Whichever comes first, whatever comes twice: the result is the same. */
export function merged(rule: Merge, a: Payload, b: Payload): Payload {
  const later = isAfter(b.last, a.last) ? b : a;
  const gone = union(a.removed, b.removed);
  const all = union(a.tags, b.tags);
  const names = gone.map(itemOf);
  const tags: Readonly<Record<Merge, () => readonly string[]>> = {
    'last writer wins': () => later.tags,
    'grow-only set': () => all,
    'two-phase set': () => all.filter((tag) => !names.includes(itemOf(tag))),
    'observed-remove set': () => all.filter((tag) => !gone.includes(tag)),
  };
  return { tags: tags[rule](), removed: gone, n: Math.max(a.n, b.n), last: later.last };
}
