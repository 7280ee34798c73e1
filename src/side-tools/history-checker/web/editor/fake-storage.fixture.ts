/** Creates an in-memory `Storage` with a quota, in characters. */
export function createFakeStorage(quota = Number.POSITIVE_INFINITY) {
  const items = new Map<string, string>();
  const storage = {
    items,
    quota,
    get length() {
      return items.size;
    },
    key: (i: number) => [...items.keys()][i] ?? null,
    getItem: (key: string) => items.get(key) ?? null,
    setItem(key: string, text: string) {
      let used = text.length;
      for (const [other, value] of items) if (other !== key) used += value.length;
      if (used > storage.quota) throw new DOMException('Full.', 'QuotaExceededError');
      items.set(key, text);
    },
    removeItem: (key: string) => void items.delete(key),
    clear: () => items.clear(),
  };
  return storage;
}
