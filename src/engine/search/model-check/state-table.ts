/**
 * An open-addressing hash set of states, stored as rows of integers. Rows are compared in full on a hash
 * match.
 */

/** A power of two. The table grows when it is half full. */
const INITIAL_SLOTS = 1 << 12;

export class StateTable {
  size = 0;
  /** All rows, concatenated. */
  rows: Int32Array;
  /** By slot: the state id plus one, or 0 if empty. */
  private slots = new Int32Array(INITIAL_SLOTS);
  private hashes = new Int32Array(INITIAL_SLOTS >> 1);

  /** @param comparisonId Maps a column's value to the id used for hashing and comparison. */
  constructor(
    private readonly width: number,
    private readonly comparisonId: (column: number, value: number) => number,
  ) {
    this.rows = new Int32Array(width * (INITIAL_SLOTS >> 1));
  }

  /** Returns the slot that holds a row, or the empty slot where it belongs. */
  private findSlot(row: Int32Array, hash: number): number {
    const mask = this.slots.length - 1;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const occupant = this.slots[slot] as number;
      if (occupant === 0 || (this.hashes[occupant - 1] === hash && this.rowEquals(occupant - 1, row)))
        return slot;
    }
  }

  private rowEquals(state: number, row: Int32Array): boolean {
    const { rows, width } = this;
    const start = state * width;
    for (let i = 0; i < width; i++) {
      const [a, b] = [rows[start + i] as number, row[i] as number];
      if (a !== b && this.comparisonId(i, a) !== this.comparisonId(i, b)) return false;
    }
    return true;
  }

  private hash(row: Int32Array): number {
    let hash = 0;
    for (let i = 0; i < this.width; i++) {
      hash = Math.imul(hash ^ this.comparisonId(i, row[i] as number), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return hash;
  }

  /** Adds a state, unless it is present or the table holds `maxStates`. Ids count up from 0. */
  add(row: Int32Array, maxStates: number): 'added' | 'present' | 'full' {
    const hash = this.hash(row);
    const slot = this.findSlot(row, hash);
    if (this.slots[slot] !== 0) return 'present';
    if (this.size >= maxStates) return 'full';
    this.rows.set(row, this.size * this.width);
    this.hashes[this.size] = hash;
    this.slots[slot] = ++this.size;
    if (this.size * 2 >= this.slots.length) this.grow();
    return 'added';
  }

  private grow(): void {
    const slots = new Int32Array(this.slots.length * 2);
    const mask = slots.length - 1;
    for (let state = 0; state < this.size; state++) {
      let slot = (this.hashes[state] as number) & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = state + 1;
    }
    this.slots = slots;
    this.hashes = resize(this.hashes, slots.length >> 1);
    this.rows = resize(this.rows, (slots.length >> 1) * this.width);
  }
}

function resize(array: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const grown = new Int32Array(length);
  grown.set(array);
  return grown;
}
