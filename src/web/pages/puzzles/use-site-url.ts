import { hrefTo, useRouteContext } from '#/web/router';

/** Returns a function that turns a path from the base, such as `/lab/`, into a full URL. Call that only in a browser. */
export function useSiteUrl(): (to: string) => string {
  const { path } = useRouteContext();
  return (to) => new URL(hrefTo(path, to), location.href).href;
}
