/** Adds to happy-dom what components need of a browser: media queries, sizes, visibility, popovers and dialogs. */
import { act } from 'react';
import { onTestFinished, vi } from 'vitest';

interface BrowserOptions {
  /** With the default, each change shows its end at once. */
  prefersReducedMotion?: boolean;
  /** Of every element, in CSS pixels. All start at the window's corner. */
  width?: number;
  height?: number;
}

/** Reports every element as in sight. */
class VisibleObserver {
  constructor(private readonly report: (entries: Partial<IntersectionObserverEntry>[]) => void) {}

  observe(target: Element): void {
    this.report([{ target, isIntersecting: true }]);
  }

  disconnect(): void {}
}

function togglePopover(popover: HTMLElement, newState: 'open' | 'closed'): void {
  for (const type of ['beforetoggle', 'toggle'])
    popover.dispatchEvent(Object.assign(new Event(type), { newState }));
}

const POPOVER_METHODS = {
  showPopover(this: HTMLElement) {
    togglePopover(this, 'open');
  },
  hidePopover(this: HTMLElement) {
    togglePopover(this, 'closed');
  },
};

function openTargetedPopover({ target }: MouseEvent): void {
  const id = (target as Element).closest('[popovertarget]')?.getAttribute('popovertarget');
  if (id) document.getElementById(id)?.showPopover();
}

/** A browser queues the event, and happy-dom doesn't. */
function closeDialog(this: HTMLDialogElement): void {
  if (this.open) queueMicrotask(() => this.dispatchEvent(new Event('close')));
  this.removeAttribute('open');
}

/** Lasts until the end of the test, which also restores all other spies and globals. A later call replaces it. */
export function stubBrowser({
  prefersReducedMotion = true,
  width = 360,
  height = 400,
}: BrowserOptions = {}): void {
  vi.stubGlobal('matchMedia', (query: string) =>
    Object.assign(new EventTarget(), { matches: prefersReducedMotion && query.includes('reduced-motion') }),
  );
  vi.stubGlobal('IntersectionObserver', VisibleObserver);
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(width);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(height);
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockImplementation(function (this: HTMLElement) {
    return new DOMRect(0, 0, Number(/^(.*)px$/.exec(this.style.width)?.[1] ?? width), height);
  });
  vi.spyOn(HTMLDialogElement.prototype, 'close').mockImplementation(closeDialog);
  // happy-dom leaves the rejection of `finished` unhandled, which a browser doesn't.
  vi.spyOn(Animation.prototype, 'cancel').mockImplementation(Animation.prototype.finish);
  Object.assign(HTMLElement.prototype, POPOVER_METHODS);
  document.addEventListener('click', openTargetedPopover);
  onTestFinished(() => {
    document.removeEventListener('click', openTargetedPopover);
    for (const name of Object.keys(POPOVER_METHODS)) Reflect.deleteProperty(HTMLElement.prototype, name);
    history.replaceState(null, '', '/');
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });
}

/**
 * Runs start-up code that listens to the window or the document for the life of a page.
 * @returns Its result, and a function that removes its listeners. That also happens at the end of the test.
 */
export function trackListeners<T>(start: () => T): [result: T, removeListeners: () => void] {
  const targets: EventTarget[] = [window, document];
  const spies = targets.map((target) => vi.spyOn(target, 'addEventListener'));
  const result = start();
  const calls = spies.map(({ mock }) => [...mock.calls]);
  for (const spy of spies) spy.mockRestore();
  function removeListeners(): void {
    for (const [i, target] of targets.entries())
      for (const call of calls[i] ?? []) target.removeEventListener(...call);
  }
  onTestFinished(removeListeners);
  return [result, removeListeners];
}

/** Turns motion on, and lets time pass only in `playFor` and `playUntil`. */
export function stopClock(): void {
  stubBrowser({ prefersReducedMotion: false });
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
}

export const playFor = (ms: number): void => act(() => void vi.advanceTimersByTime(ms));

/** Throws if that takes more than a minute. */
export function playUntil(isDone: () => unknown): void {
  for (let ms = 0; !isDone(); ms += 500) {
    if (ms > 60_000) throw new Error(`Playback never reaches ${isDone}.`);
    playFor(500);
  }
}
