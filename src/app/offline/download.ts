/** Asks the service worker to keep lessons for offline use, and knows how much is missing. Its other half is `lessons.js`. */
import { useSyncExternalStore } from 'react';

interface Download {
  /** In compressed bytes; null until the lab works offline at all. */
  readonly missing: number | null;
  readonly state: 'idle' | 'downloading' | 'failed';
}

const UNKNOWN: Download = { missing: null, state: 'idle' };
let download = UNKNOWN;
let registration: ServiceWorkerRegistration | undefined;
const opened = new Set<string>();
const listeners = new Set<() => void>();

function say(change: Partial<Download>): void {
  download = { ...download, ...change };
  for (const changed of listeners) changed();
}

function ask(keep: 'all' | readonly string[]): void {
  // The version that comes next needs its own copies.
  for (const next of [registration?.installing, registration?.waiting]) next?.postMessage({ keep });
  if (!registration?.active) return;
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data: missing }: MessageEvent<number>) => {
    port1.close();
    say(keep === 'all' ? { missing, state: missing > 0 ? 'failed' : 'idle' } : { missing });
  };
  registration.active.postMessage({ keep }, [port2]);
}

/** Call once. On a first visit, lessons are opened before the worker is there. */
export function startDownloads(registered: ServiceWorkerRegistration): void {
  registration = registered;
  if (!registered.active) ask([...opened]);
  void navigator.serviceWorker.ready.then(() => ask([...opened]));
}

export function keepLesson(slug: string): void {
  opened.add(slug);
  ask([slug]);
}

export function downloadCourse(): void {
  say({ state: 'downloading' });
  ask('all');
}

function subscribe(changed: () => void): () => void {
  listeners.add(changed);
  return () => listeners.delete(changed);
}

export const useDownload = (): Download =>
  useSyncExternalStore(
    subscribe,
    () => download,
    () => UNKNOWN,
  );
