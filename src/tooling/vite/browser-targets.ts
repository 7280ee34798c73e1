/**
 * The oldest browsers that the site supports, as Vite names them. They are Vite's defaults, but Chrome has `subgrid`
 * only from 117, and Firefox has `:has()` only from 121.
 */
export const BROWSER_TARGETS = ['chrome117', 'edge117', 'firefox121', 'safari16.4', 'ios16.4'];
