/** Renders React components in tests, and acts on them as a learner does. */
import { format } from 'node:util';
import { act, createElement, Profiler, type ReactNode, StrictMode } from 'react';
import { createRoot, hydrateRoot, type Root } from 'react-dom/client';
import { expect, onTestFinished, vi } from 'vitest';

/** Far more than a test needs. It stops a loop through promises, which React doesn't notice. */
const MAX_COMMITS = 1_000;

/** Whether a frame or a job arrives while a test awaits something else depends on the machine. */
const UPDATE_OUTSIDE_ACT = /not wrapped in act/;
const EFFECT_LOOP = /Maximum update depth exceeded/;

/** Null unless a test has rendered. */
let warnings: string[] | null = null;

/** Fails the current test at its end if anything was logged with `console.error` or `console.warn`. */
function failOnWarnings(): void {
  if (warnings) return;
  warnings = [];
  const spies = (['error', 'warn'] as const).map((level) =>
    vi.spyOn(console, level).mockImplementation((...parts) => {
      const text = format(...parts);
      // React only warns of an effect that loops, and would go on for ever.
      if (EFFECT_LOOP.test(text)) throw new Error(text);
      if (!UPDATE_OUTSIDE_ACT.test(text)) warnings?.push(text);
    }),
  );
  onTestFinished(() => {
    const unexpected = takeWarnings();
    warnings = null;
    for (const spy of spies) spy.mockRestore();
    expect(unexpected, 'warnings').toEqual([]);
  });
}

/** Returns the warnings so far, which then no longer fail the test. */
export const takeWarnings = (): string[] => warnings?.splice(0) ?? [];

export interface Rendered {
  container: HTMLElement;
  /** Returns the first matching element. Throws if there is none. */
  get: <E extends HTMLElement = HTMLElement>(selector: string) => E;
  rerender: (node: ReactNode) => void;
  /** Happens by itself at the end of the test. */
  unmount: () => void;
}

/**
 * Renders into the document, under `StrictMode`. A warning, or an effect that loops, fails the test.
 * @param html Prerendered markup to hydrate.
 */
export function render(node: ReactNode, html?: string): Rendered {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  failOnWarnings();
  let commitCount = 0;
  function onRender(): void {
    if (++commitCount > MAX_COMMITS) throw new Error('The component never stops rendering.');
  }
  const wrap = (child: ReactNode) =>
    createElement(StrictMode, null, createElement(Profiler, { id: 'test', onRender }, child));

  const container = document.body.appendChild(document.createElement('div'));
  let root: Root;
  function unmount(): void {
    act(() => root.unmount());
    container.remove();
  }
  onTestFinished(unmount);
  act(() => {
    if (html === undefined) {
      root = createRoot(container);
      root.render(wrap(node));
    } else {
      container.append(document.createRange().createContextualFragment(html));
      root = hydrateRoot(container, wrap(node), {
        onRecoverableError: (error) => warnings?.push(String(error)),
      });
    }
  });
  return {
    container,
    get: (selector) => getElement(selector, container),
    rerender: (next) => act(() => root.render(wrap(next))),
    unmount,
  };
}

/** Renders a hook. The result's `current` is what it returned last. */
export function renderHook<T>(useHook: () => T): { readonly current: T } {
  const result = { current: undefined as T };
  function Host(): null {
    result.current = useHook();
    return null;
  }
  render(createElement(Host));
  return result;
}

/** Returns the first matching element. Throws if there is none. */
export function getElement<E extends HTMLElement = HTMLElement>(
  selector: string,
  within: ParentNode = document,
): E {
  const found = within.querySelector<E>(selector);
  if (!found) throw new Error(`Nothing matches ${selector}.`);
  return found;
}

/** Returns the text of each element with this `data-part`. */
export const readParts = (part: string): string[] =>
  Array.from(document.querySelectorAll(`[data-part=${part}]`), ({ textContent }) => textContent);

const getName = (element: Element): string => element.getAttribute('aria-label') ?? element.textContent;

/** Returns the button or link with this name, or else the first whose name starts with it. */
export function findButton(name: string, within: ParentNode = document): HTMLElement | undefined {
  const buttons = [...within.querySelectorAll<HTMLElement>('button, a')];
  return (
    buttons.find((button) => getName(button) === name) ??
    buttons.find((button) => getName(button).startsWith(name))
  );
}

/** Clicks buttons or links in turn, by their names as for `findButton`. Throws if one is missing. */
export function clickButtons(...names: string[]): void {
  for (const name of names) {
    const button = findButton(name);
    if (button) click(button);
    else {
      const present = Array.from(document.querySelectorAll('button'), getName).join(' | ');
      throw new Error(`There is no button “${name}” among: ${present}`);
    }
  }
}

/** Like `clickButtons`, but waits until each is there and available, as after a download or a search. */
export async function clickWhenReady(...names: string[]): Promise<void> {
  for (const name of names) {
    const isReady = () => findButton(name)?.closest('[aria-disabled=true], [aria-busy=true]') === null;
    await expect.poll(isReady, { message: `There is no button “${name}”.` }).toBe(true);
    clickButtons(name);
  }
}

/** Presses a key on the element with focus. Returns false when the press was prevented. */
export function press(key: string, modifiers: EventModifierInit = {}): boolean {
  const event = new KeyboardEvent('keydown', { ...modifiers, key, bubbles: true, cancelable: true });
  act(() => void document.activeElement?.dispatchEvent(event));
  return !event.defaultPrevented;
}

export function click(element: Element): void {
  act(() => (element as HTMLElement).click());
}

/** Simulates user input. React only detects values that are set through the native setter. */
export function setInputValue(
  input: HTMLInputElement,
  value: string,
  ...events: ('input' | 'change')[]
): void {
  const nativeSetter = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(input), 'value')?.set;
  act(() => {
    nativeSetter?.call(input, value);
    for (const type of events) input.dispatchEvent(new Event(type, { bubbles: true }));
  });
}
