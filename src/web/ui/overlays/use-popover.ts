/** Tracks a popover's open state, and keeps it beside its anchor until that is scrolled out of sight. */
import { computePosition, flip, offset, shift } from '@floating-ui/dom';
import { type RefObject, useEffect, useEffectEvent, useId, useRef, useState } from 'react';

const GAP_PX = 6;
const MARGIN_PX = 8;

/** Places an open panel below its anchor, or above if it doesn't fit, and within the viewport. */
async function placePanel(panel: HTMLElement, anchor: Element, align: 'start' | 'end'): Promise<void> {
  const { x, y } = await computePosition(anchor, panel, {
    strategy: 'fixed',
    placement: `bottom-${align}`,
    middleware: [
      offset(GAP_PX),
      flip({
        padding: MARGIN_PX,
        crossAxis: false,
        flipAlignment: false,
        fallbackStrategy: 'initialPlacement',
      }),
      shift({ padding: MARGIN_PX, crossAxis: true }),
    ],
  });
  // Through the CSSOM, because the CSP forbids style attributes.
  Object.assign(panel.style, { left: `${x}px`, top: `${y}px` });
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
    const reposition = () => void placePanel(element, anchorElement, align);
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
