export { hrefTo, matchRoute, type Route } from './route';
export {
  Link,
  RouteContext,
  type RouteContextValue,
  replaceSearch,
  useHash,
  useRouteContext,
  useSearch,
} from './route-context';
export { correctAddress, isPlainClick, startRouter } from './router';
export { restoreScrollAfterLoad } from './scroll-restoration';
