/**
 * The site's only live region. A screen reader speaks a live region's changes node by node, and may skip the region
 * when it reads the page. So visible text is never live, and this hidden region gets one string for each change.
 */

import { type RefObject, useEffect, useRef } from 'react';

/** Collects what one action changes into one message. It also lets a screen reader find a region that has moved. */
const DELAY_MS = 150;
/** Afterwards, a reader who reaches the end of the page doesn't find an old message there. */
const LIFETIME_MS = 5_000;
const ACTION_EVENTS = ['pointerdown', 'click', 'input', 'keydown'] as const;
/** These keys pass through a part of the page, or belong to the screen reader. */
const PASSIVE_KEYS = ['Tab', 'Shift', 'Control', 'Alt', 'Meta', 'CapsLock', 'Insert'];
const BLOCK_TAGS = /^(P|DIV|LI|H\d|SUMMARY)$/;

interface Announcer {
  readonly region: HTMLElement;
  /** The latest text of each source that hasn't been spoken yet. */
  readonly pending: Map<Element, string>;
  /** The target of the reader's last action, and its ancestors at that time. */
  actionPath: readonly EventTarget[];
  timer?: ReturnType<typeof setTimeout>;
}

let announcer: Announcer | undefined;

/** Adds the region to the page. Until then, nothing is announced. Returns a function that removes it. */
export function installAnnouncer(): () => void {
  const region = document.createElement('div');
  region.id = 'announcer';
  region.className = 'visually-hidden';
  region.setAttribute('aria-live', 'polite');
  document.body.append(region);
  const installed: Announcer = { region, pending: new Map(), actionPath: [] };
  function recordAction(event: Event): void {
    if (!PASSIVE_KEYS.includes((event as KeyboardEvent).key)) installed.actionPath = event.composedPath();
  }
  for (const type of ACTION_EVENTS) document.addEventListener(type, recordAction, true);
  announcer = installed;
  return () => {
    for (const type of ACTION_EVENTS) document.removeEventListener(type, recordAction, true);
    clearTimeout(installed.timer);
    region.remove();
    announcer = undefined;
  };
}

const endSentence = (text: string) => (/(^|[.!?:…]”?)$/.test(text) ? text : `${text}.`);

/** Joins texts so that a voice pauses between them. Leaves out empty ones. */
export const joinSentences = (texts: readonly (string | undefined)[]): string =>
  texts.flatMap((text) => endSentence(text?.trim() ?? '') || []).join(' ');

/** Returns an element's text in sentences. A button is named as one, so that the reader knows to look for it. */
export function readAloud(element: Element | null | undefined): string {
  const read = (node: Node): string => {
    if (node.nodeType === Node.TEXT_NODE) return node.textContent ?? '';
    if (!(node instanceof Element) || node.matches('[hidden], [aria-hidden=true], dialog')) return '';
    const text = [...node.childNodes].map(read).join('');
    if (node.tagName === 'BUTTON') return text.trim() && `\n${text} button\n`;
    return BLOCK_TAGS.test(node.tagName) ? `\n${text}\n` : text;
  };
  return joinSentences(element ? read(element).split('\n') : []).replace(/ +/g, ' ');
}

function speak(current: Announcer): void {
  const { region, pending } = current;
  const inPageOrder = [...pending]
    .filter(([source]) => source.isConnected)
    .sort(([a], [b]) => (a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1));
  pending.clear();
  // A new element, because browsers report changed text only as far as it differs, and equal text not at all.
  const message = document.createElement('div');
  message.textContent = joinSentences(inPageOrder.map(([, text]) => text));
  region.replaceChildren(message);
  current.timer = setTimeout(() => region.replaceChildren(), LIFETIME_MS);
}

/**
 * Speaks a text that isn't on the page, or that the reader must hear wherever they are.
 * @param source Replaces this element's earlier text, if that hasn't been spoken yet.
 */
export function announce(text: string, source?: Element): void {
  const current = announcer;
  if (!current) return;
  const { region, pending } = current;
  // Everything outside a modal dialog or a full-screen element is inert.
  const host = [...document.querySelectorAll('dialog[open], :fullscreen')].at(-1) ?? document.body;
  if (region.parentNode !== host) {
    region.replaceChildren();
    host.append(region);
  }
  pending.set(source ?? region, text);
  clearTimeout(current.timer);
  current.timer = setTimeout(() => speak(current), DELAY_MS);
}

interface AnnouncementOptions<E> {
  /** Returns what to say. Defaults to the element's text. */
  readonly read?: (element: E) => string;
  /** Says the same text again when this changes. */
  readonly repeatKey?: unknown;
  /** Speaks wherever the reader is. */
  readonly isUrgent?: boolean;
}

/**
 * Announces an element's text after each render that changes it, including the first. It stays silent unless the
 * reader's last action was inside the closest `data-announcer-scope`, such as a puzzle, a picture or the page.
 * @returns The element's ref.
 */
export function useAnnouncement<E extends Element>({
  read = readAloud,
  repeatKey,
  isUrgent = false,
}: AnnouncementOptions<E> = {}): RefObject<E | null> {
  const ref = useRef<E>(null);
  const last = useRef({ text: '', repeatKey });
  useEffect(() => {
    const element = ref.current;
    if (!announcer) return;
    const text = element ? read(element) : '';
    if (text === last.current.text && repeatKey === last.current.repeatKey) return;
    last.current = { text, repeatKey };
    if (!element) return;
    const scope = element.closest('[data-announcer-scope]') ?? document.body;
    if (isUrgent || announcer.actionPath.includes(scope)) announce(text, element);
  });
  return ref;
}
