type Pointer = Pick<PointerEvent, 'pointerType' | 'clientX' | 'clientY'>;

const MIN_DRAG_PX = 10;

/** Tells a horizontal drag from the start of a scroll, on an element with `touch-action: pan-y`. */
export class DragDetector {
  /** Where a finger landed, until it has moved sideways. */
  private origin: { x: number; y: number } | null = null;

  /** Call on `pointerdown`. */
  start({ pointerType, clientX, clientY }: Pointer): void {
    this.origin = pointerType === 'mouse' ? null : { x: clientX, y: clientY };
  }

  /** Call on `pointermove`. Returns true for a mouse, and for a finger or pen once it has moved sideways. */
  move({ clientX, clientY }: Pointer): boolean {
    if (!this.origin) return true;
    const [dx, dy] = [Math.abs(clientX - this.origin.x), Math.abs(clientY - this.origin.y)];
    if (dx >= MIN_DRAG_PX && dx > dy) this.origin = null;
    return this.origin === null;
  }
}
