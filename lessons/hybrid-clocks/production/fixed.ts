// Compare stamps by ms, and then by n.
export class HybridClock {
  // This must survive a restart.
  last = { ms: 0, n: 0 };

  // seen: the stamp of a received message
  stamp(seen = { ms: 0, n: 0 }) {
    const { last } = this;
    const now = Date.now();
    // NaN or a string would break the order.
    const parts = [seen.ms, seen.n];
    if (!parts.every(Number.isSafeInteger))
      throw new Error('Malformed stamp');
    if (seen.ms > now + 500)
      throw new Error('Clocks too far apart');
    const ms = Math.max(now, last.ms, seen.ms);
    const n = Math.max(
      last.ms === ms ? last.n + 1 : 0,
      seen.ms === ms ? seen.n + 1 : 0,
    );
    this.last = { ms, n };
    return this.last;
  }
}
