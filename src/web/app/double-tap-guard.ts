/**
 * Keeps the second half of a double tap or double click from pressing a control that the first half has put under
 * the pointer. Nothing is delayed: the same control, its neighbours and the keyboard work at any speed.
 */

/** From the end of the first tap to the start of the second. Too short to read a new control and choose it. */
const MAX_GAP_MS = 400;
const MAX_DRIFT_PX = 24;

const CONTROLS = 'button, a[href], label, input, summary, [role=button], [role=tab], [role^=menuitem]';

/** A click, and what the page showed around it before it took effect. */
interface Tap {
  readonly press: PointerEvent;
  readonly click: MouseEvent;
  readonly action: string | null;
  /** Of the control that was pressed, if any. */
  readonly box: DOMRect | undefined;
  readonly nearbyActions: readonly (string | null)[];
}

/**
 * Identifies the control around an element, or returns null if there is none. The element itself won't do, because
 * React reuses one button for "Delete" and "Delete permanently". Numbers are left out, as a control may count presses.
 */
function getAction(element: Element | null): string | null {
  const control = element?.closest(CONTROLS);
  if (!control) return null;
  const name = control.getAttribute('data-move') ?? control.getAttribute('aria-label') ?? control.textContent;
  return name.replace(/\d+/g, '');
}

const isInside = (box: DOMRect | undefined, { x, y }: { x: number; y: number }): boolean =>
  box !== undefined && box.left < x && x < box.right && box.top < y && y < box.bottom;

function recordTap(press: PointerEvent, click: MouseEvent, target: Element): Tap {
  const offsets = [-MAX_DRIFT_PX, 0, MAX_DRIFT_PX];
  const box = target.closest(CONTROLS)?.getBoundingClientRect();
  // Each hit test delays the click, and one inside the pressed control would only find that again.
  const nearbyActions = offsets
    .flatMap((dx) => offsets.map((dy) => ({ x: click.x + dx, y: click.y + dy })))
    .filter((point) => !isInside(box, point))
    .map(({ x, y }) => getAction(document.elementFromPoint(x, y)));
  return { press, click, action: getAction(target), box, nearbyActions };
}

function isDoubleTap(first: Tap, press: PointerEvent, click: MouseEvent): boolean {
  // The system counts a mouse's clicks, but not every browser counts taps.
  if (press.pointerType === 'mouse' && click.detail < 2) return false;
  const driftPx = Math.hypot(press.x - first.press.x, press.y - first.press.y);
  return press.timeStamp - first.click.timeStamp <= MAX_GAP_MS && driftPx <= MAX_DRIFT_PX;
}

function hasAppearedSince({ action, box, nearbyActions }: Tap, click: MouseEvent, target: Element): boolean {
  const newAction = getAction(target);
  if (newAction === action) return false;
  return isInside(box, click) || !nearbyActions.includes(newAction);
}

/** Guards every click on the page. Call it once. */
export function installDoubleTapGuard(): void {
  let pendingPress: PointerEvent | null = null;
  let lastTap: Tap | null = null;

  function handlePointerDown(press: PointerEvent): void {
    pendingPress = press;
  }

  function handleClick(click: MouseEvent): void {
    const { target } = click;
    const press = pendingPress;
    pendingPress = null;
    // Clicks from the keyboard, from a script, or from a label to its input are no taps.
    if (!press || click.detail === 0 || !click.isTrusted || !(target instanceof Element)) return;
    if (lastTap && isDoubleTap(lastTap, press, click) && hasAppearedSince(lastTap, click, target)) {
      click.preventDefault();
      click.stopImmediatePropagation();
    } else {
      lastTap = recordTap(press, click, target);
    }
  }

  addEventListener('pointerdown', handlePointerDown, { capture: true });
  addEventListener('click', handleClick, { capture: true });
}
