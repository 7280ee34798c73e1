/** Tracks a popover's open state, and keeps it beside its anchor until that is scrolled out of sight. */
import { type RefObject, useEffect, useEffectEvent, useId, useRef, useState } from 'react';

const GAP_PX = 6;
const MARGIN_PX = 8;

/** A panel inherits the CSS zoom of its ancestors, which also scales its offsets. */
const getZoom = (panel: HTMLElement): number => panel.currentCSSZoom ?? 1;

/** Positions `panel` below `anchor`, or above if it doesn't fit. The panel must be open to have a size. */
function positionAtAnchor(panel: HTMLElement, anchor: Element, align: 'start' | 'end'): void {
  const rect = anchor.getBoundingClientRect();
  const { width, height } = panel.getBoundingClientRect();
  const below = rect.bottom + GAP_PX;
  const above = rect.top - GAP_PX - height;
  const top = below + height > innerHeight - MARGIN_PX && above >= MARGIN_PX ? above : below;
  const left = align === 'start' ? rect.left : rect.right - width;
  setPosition(panel, left, top);
}

/** Clamps to the viewport. Uses the CSSOM, because the CSP forbids style attributes. */
function setPosition(panel: HTMLElement, left: number, top: number): void {
  const clamp = (position: number, size: number, viewportSize: number) =>
    Math.max(MARGIN_PX, Math.min(position, viewportSize - MARGIN_PX - size));
  // The polyfill has no top layer, so the offsets may count from an ancestor, such as a query container.
  panel.style.setProperty('left', '0');
  panel.style.setProperty('top', '0');
  const { x, y, width, height } = panel.getBoundingClientRect();
  panel.style.setProperty('left', `${(clamp(left, width, innerWidth) - x) / getZoom(panel)}px`);
  panel.style.setProperty('top', `${(clamp(top, height, innerHeight) - y) / getZoom(panel)}px`);
}

function isInViewport(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom >= 0 && top <= innerHeight;
}

export interface PopoverControls {
  id: string;
  open: boolean;
  panel: RefObject<HTMLDivElement | null>;
  trigger: RefObject<HTMLButtonElement | null>;
  /** Opens next to `anchor`, or the trigger by default. Focus returns there on close. */
  show: (anchor?: HTMLElement) => void;
  hide: () => void;
}

export interface PopoverOptions {
  align: 'start' | 'end';
  /** Called after the panel is open and positioned. */
  onOpen?: () => void;
}

export function usePopover({ align, onOpen }: PopoverOptions): PopoverControls {
  const id = useId();
  const [open, setOpen] = useState(false);
  const panel = useRef<HTMLDivElement>(null);
  const trigger = useRef<HTMLButtonElement>(null);
  const anchor = useRef<HTMLElement | null>(null);
  const notifyOpen = useEffectEvent(() => onOpen?.());

  useEffect(() => {
    const element = panel.current;
    if (!element) return;
    const handleToggle = (event: Event) => {
      // Ignore toggle events from nested popovers.
      if (event.target !== element) return;
      setOpen((event as ToggleEvent).newState === 'open');
    };
    element.addEventListener('toggle', handleToggle);
    return () => element.removeEventListener('toggle', handleToggle);
  }, []);

  useEffect(() => {
    const element = panel.current;
    const anchorElement = anchor.current ?? trigger.current;
    if (!open || !element || !anchorElement) return;
    const reposition = () => positionAtAnchor(element, anchorElement, align);
    reposition();
    element.dataset.placed = '';
    // An anchor that has just got the focus may still be scrolling into sight.
    let wasInViewport = isInViewport(anchorElement);
    const handleScroll = () => {
      const isVisible = isInViewport(anchorElement);
      if (wasInViewport && !isVisible) element.hidePopover();
      else reposition();
      wasInViewport = isVisible;
    };
    // Lazy content changes the panel's size.
    const observer = new ResizeObserver(reposition);
    observer.observe(element);
    addEventListener('resize', reposition);
    addEventListener('scroll', handleScroll, { capture: true, passive: true });
    notifyOpen();
    return () => {
      delete element.dataset.placed;
      anchor.current = null;
      observer.disconnect();
      removeEventListener('resize', reposition);
      removeEventListener('scroll', handleScroll, { capture: true });
    };
  }, [open, align]);

  function show(anchorElement?: HTMLElement): void {
    anchor.current = anchorElement ?? null;
    const source = anchorElement ?? trigger.current;
    // The source tells the browser where focus goes back to. Older type definitions lack the parameter.
    const element = panel.current as { showPopover?: (options?: { source?: Element }) => void } | null;
    element?.showPopover?.(source ? { source } : {});
  }

  return { id, open, panel, trigger, show, hide: () => panel.current?.hidePopover?.() };
}
