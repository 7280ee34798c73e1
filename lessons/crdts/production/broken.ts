export class UnionSet {
  items = new Set<string>();

  add(item: string) {
    this.items.add(item);
  }
  remove(item: string) {
    this.items.delete(item); // leaves no record
  }
  merge({ items }: UnionSet) {
    for (const item of items)
      this.items.add(item);
  }
  has(item: string) {
    return this.items.has(item);
  }
}
