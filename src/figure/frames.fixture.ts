/** Frames that come when a test says so, a sixtieth of a second apart. */

export class Frames {
  private waiting: ((ms: number) => void) | null = null;
  private ms = 0;
  request = (callback: (ms: number) => void): number => {
    this.waiting = callback;
    return 1;
  };
  cancel = (): void => {
    this.waiting = null;
  };
  next(): void {
    const callback = this.waiting;
    this.waiting = null;
    this.ms += 1000 / 60;
    callback?.(this.ms);
  }
}
