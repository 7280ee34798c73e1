/** A browser's storage with so much room. */
export function storage(room = Number.POSITIVE_INFINITY) {
  const held = new Map<string, string>();
  const box = {
    held,
    room,
    get length() {
      return held.size;
    },
    key: (i: number) => [...held.keys()][i] ?? null,
    getItem: (key: string) => held.get(key) ?? null,
    setItem(key: string, text: string) {
      let used = text.length;
      for (const [other, kept] of held) if (other !== key) used += kept.length;
      if (used > box.room) throw new DOMException('Full.', 'QuotaExceededError');
      held.set(key, text);
    },
    removeItem: (key: string) => void held.delete(key),
    clear: () => held.clear(),
  };
  return box;
}
