import { useMemo, useSyncExternalStore } from 'react';

/** Parses the query once, because the value is read on every render. */
function createStore(query: string) {
  let list: MediaQueryList | undefined;
  const getList = () => {
    list ??= matchMedia(query);
    return list;
  };
  return {
    get: () => getList().matches,
    subscribe(listener: () => void) {
      getList().addEventListener('change', listener);
      return () => getList().removeEventListener('change', listener);
    },
  };
}

/** Subscribes to a media query. The value is false on the server and during hydration. */
export function useMediaQuery(query: string): boolean {
  const { subscribe, get } = useMemo(() => createStore(query), [query]);
  return useSyncExternalStore(subscribe, get, () => false);
}
