/** Gives components access to the current location. */

import type { AnchorHTMLAttributes } from 'react';
import { createContext, useContext, useEffect, useSyncExternalStore } from 'react';
import { hrefTo } from './route';
import type { Navigate } from './router';

export interface RouteContextValue {
  /** The path relative to the base, such as 'learn/neither/'. */
  path: string;
  /** Navigates to a path such as '/lab/'. Does nothing during prerendering. */
  navigate: Navigate;
}

export const RouteContext = createContext<RouteContextValue>({ path: '', navigate: () => {} });

export function useRouteContext(): RouteContextValue {
  return useContext(RouteContext);
}

interface Props extends Omit<AnchorHTMLAttributes<HTMLAnchorElement>, 'href'> {
  /** A path from the base, with a trailing slash: `/learn/neither/`. */
  to: string;
}

/**
 * An internal link. It renders a plain anchor with a relative href, and the router intercepts clicks on any
 * such anchor.
 */
export function Link({ to, ...rest }: Props) {
  const { path } = useRouteContext();
  return <a href={hrefTo(path, to)} {...rest} />;
}

function subscribe(listener: () => void): () => void {
  addEventListener('popstate', listener);
  addEventListener('hashchange', listener);
  addEventListener('faultline:replacestate', listener);
  return () => {
    removeEventListener('popstate', listener);
    removeEventListener('hashchange', listener);
    removeEventListener('faultline:replacestate', listener);
  };
}

const getServerSnapshot = () => '';

/** Returns `location.search`. It is empty on the server and in the first render. */
export function useSearch(): string {
  return useSyncExternalStore(subscribe, () => location.search, getServerSnapshot);
}

/** Changes the query of the current history entry, without moving the focus or scrolling, and notifies `useSearch`. */
export function replaceSearch(search: string): void {
  history.replaceState(history.state, '', location.pathname + search + location.hash);
  dispatchEvent(new Event('faultline:replacestate'));
}

/** Returns `location.hash`. It is empty on the server and in the first render. */
export function useHash(): string {
  const hash = useSyncExternalStore(subscribe, () => location.hash, getServerSnapshot);
  useEffect(() => {
    // The page now renders the run in the hash, so stop hiding the figure; see page.css.
    if (hash === location.hash) delete document.documentElement.dataset.pendingRun;
  }, [hash]);
  return hash;
}
