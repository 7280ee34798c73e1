import { type ComponentType, useEffect, useSyncExternalStore } from 'react';

export interface LazyComponent<P> {
  /** Loads the component. Can be called again after a failure. */
  preload(): Promise<ComponentType<P>>;
  useComponent(): ComponentType<P> | null;
}

/**
 * Loads a component when it is first rendered in the browser. Unlike `React.lazy` it never suspends:
 * `useComponent` returns null on the server, during hydration and while loading.
 */
export function clientLazy<P>(load: () => Promise<ComponentType<P>>): LazyComponent<P> {
  let loaded: ComponentType<P> | null = null;
  const listeners = new Set<() => void>();
  const subscribe = (listener: () => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  const preload = async () => {
    const component = loaded ?? (await load());
    if (loaded !== component) {
      loaded = component;
      for (const listener of listeners) listener();
    }
    return component;
  };
  function useComponent(): ComponentType<P> | null {
    const component = useSyncExternalStore(
      subscribe,
      () => loaded,
      () => null,
    );
    useEffect(() => {
      // The boot script tells the user about a failure. The next mount tries again.
      if (!component) preload().catch(() => {});
    }, [component]);
    return component;
  }
  return { preload, useComponent };
}
