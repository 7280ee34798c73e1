/** Groups entries by a key's JSON, in the order of each group's first entry. */
export function groupBy<T>(list: readonly T[], getKey: (entry: T) => unknown): T[][] {
  const groups = new Map<string, T[]>();
  for (const entry of list) {
    const key = JSON.stringify(getKey(entry));
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(entry);
  }
  return [...groups.values()];
}

/** Keeps the first entry with each key. */
export const dedupe = <T>(list: readonly T[], getKey: (entry: T) => unknown = (entry) => entry): T[] =>
  groupBy(list, getKey).map(([first]) => first as T);
