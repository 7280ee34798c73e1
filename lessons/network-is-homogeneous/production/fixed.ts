// Keep one per server and kind of request.
export class Timeout {
  ms = 3000;
  #mean = 1000;
  #deviation = 250;
  // Measure tookMs with performance.now().
  onReply(tookMs: number) {
    const error = tookMs - this.#mean;
    this.#mean += error / 8;
    this.#deviation *= 0.75;
    this.#deviation += Math.abs(error) / 4;
    const margin = 4 * this.#deviation + 1000;
    const ms = this.#mean + margin;
    this.ms = Math.min(ms, 30_000);
  }
  onTimeout() {
    this.ms = Math.min(2 * this.ms, 30_000);
  }
}
