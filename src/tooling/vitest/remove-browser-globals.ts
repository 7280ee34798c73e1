/**
 * Removes the browser globals that Node has gained since version 20. Each test worker imports this first.
 *
 * Vitest copies a global from happy-dom only if Node doesn't define it, so Node's `localStorage`, which is undefined
 * without a file, would hide the page's. Tests without a DOM then also see the same globals on every Node.
 */
const BROWSER_GLOBALS = [
  'CloseEvent',
  'ErrorEvent',
  'localStorage',
  'Navigator',
  'navigator',
  'sessionStorage',
  'Storage',
  'WebSocket',
];

for (const name of BROWSER_GLOBALS) Reflect.deleteProperty(globalThis, name);
