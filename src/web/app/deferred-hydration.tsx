/** Lets the shell hydrate while the scripts of a page's figures are still loading. */
import { type ReactElement, Suspense, use, useEffect } from 'react';
import { reportLoadFailure } from './load-failure';

const HYDRATION_TIMEOUT_MS = 3_000;

let hasContentLoaded = false;

const isHydrated = (): boolean => 'hydrated' in document.documentElement.dataset;

/** Returns true from the arrival of the deferred content's code until that content has hydrated. */
export const isContentHydrating = (): boolean => hasContentLoaded && !isHydrated();

/** Marks the whole page as interactive, which replays the input that `boot/queue-early-input.js` has queued. */
export function markHydrated(): void {
  document.documentElement.dataset.hydrated = '';
  dispatchEvent(new Event('faultline:hydrated'));
}

/** Resolves when the whole page has hydrated, or after a timeout. */
export function waitForHydration(): Promise<void> {
  return new Promise((resolve) => {
    if (isHydrated()) return resolve();
    addEventListener('faultline:hydrated', () => resolve(), { once: true });
    setTimeout(resolve, HYDRATION_TIMEOUT_MS);
  });
}

interface Props {
  /** Pass a promise only for prerendered content, because there is no fallback. */
  content: ReactElement | Promise<ReactElement>;
}

/** Hydrates prerendered content once its code has loaded. Until then, React leaves the server's HTML in place. */
export function Deferred({ content }: Props) {
  return (
    <Suspense>
      <Content content={content} />
    </Suspense>
  );
}

function Content({ content }: Props) {
  const element = content instanceof Promise ? use(content) : content;
  useEffect(markHydrated, []);
  return element;
}

/**
 * Stays pending if `content` fails, so that React keeps the prerendered text. The message offers a reload instead of
 * a retry, since some browsers cache failed imports and an update may have removed the chunk.
 */
export function suspendOnFailure<T>(content: Promise<T>): Promise<T> {
  return content.then(
    (loaded) => {
      hasContentLoaded = true;
      return loaded;
    },
    (error: unknown) => {
      reportLoadFailure(error);
      return new Promise<T>(() => {});
    },
  );
}
