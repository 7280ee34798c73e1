// Save and send added and removed as arrays:
// JSON.stringify would leave them empty.
export class OrSet {
  added = new Map<string, string>();
  removed = new Set<string>(); // tombstones

  add(item: string) {
    this.added.set(crypto.randomUUID(), item);
  }
  remove(item: string) {
    for (const [id, value] of this.added)
      if (value === item) this.removed.add(id);
  }
  merge({ added, removed }: OrSet) {
    for (const [id, item] of added)
      this.added.set(id, item);
    for (const id of removed)
      this.removed.add(id);
  }
  has(item: string) {
    return [...this.added].some(
      ([id, value]) =>
        value === item && !this.removed.has(id),
    );
  }
}
