import { type ReactNode, useState, useSyncExternalStore } from 'react';

/** React keeps the server's children of such an element. A new object would make it clear them. */
const KEEP_HTML = { dangerouslySetInnerHTML: { __html: '' }, suppressHydrationWarning: true };
const subscribe = () => () => {};

/** Renders static children only if the page doesn't have their HTML yet, so that hydration simulates nothing. */
export function Prerendered({ className, children }: { className: string | undefined; children: ReactNode }) {
  const isHydrating = useSyncExternalStore(
    subscribe,
    () => false,
    () => !import.meta.env.SSR,
  );
  const [hasHtml] = useState(isHydrating);
  return hasHtml ? <div className={className} {...KEEP_HTML} /> : <div className={className}>{children}</div>;
}
