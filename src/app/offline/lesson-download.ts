/** Asks the service worker (`lesson-cache.js`) to cache lessons, and tracks how much is not cached yet. */
import { useSyncExternalStore } from 'react';

interface DownloadStatus {
  /** Compressed bytes not yet cached. Null until the service worker has answered. */
  readonly missingBytes: number | null;
  readonly state: 'idle' | 'downloading' | 'failed';
}

const UNKNOWN: DownloadStatus = { missingBytes: null, state: 'idle' };
let status = UNKNOWN;
let registration: ServiceWorkerRegistration | undefined;
const openedSlugs = new Set<string>();
const listeners = new Set<() => void>();

function setStatus(change: Partial<DownloadStatus>): void {
  status = { ...status, ...change };
  for (const listener of listeners) listener();
}

function requestCaching(keep: 'all' | readonly string[]): void {
  // A pending version needs its own copies.
  for (const next of [registration?.installing, registration?.waiting]) next?.postMessage({ keep });
  if (!registration?.active) return;
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data: missing }: MessageEvent<number>) => {
    port1.close();
    setStatus(
      keep === 'all'
        ? { missingBytes: missing, state: missing > 0 ? 'failed' : 'idle' }
        : { missingBytes: missing },
    );
  };
  registration.active.postMessage({ keep }, [port2]);
}

/** Call once. On a first visit, this caches the lessons that were opened before the worker was active. */
export function startDownloads(registered: ServiceWorkerRegistration): void {
  registration = registered;
  if (!registered.active) requestCaching([...openedSlugs]);
  void navigator.serviceWorker.ready.then(() => requestCaching([...openedSlugs]));
}

export function cacheLesson(slug: string): void {
  openedSlugs.add(slug);
  requestCaching([slug]);
}

export function downloadCourse(): void {
  setStatus({ state: 'downloading' });
  requestCaching('all');
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useDownload = (): DownloadStatus =>
  useSyncExternalStore(
    subscribe,
    () => status,
    () => UNKNOWN,
  );
