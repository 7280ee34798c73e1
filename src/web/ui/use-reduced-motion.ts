import { useMediaQuery } from './use-media-query';

/** False on the server and during hydration. */
export const useReducedMotion = (): boolean => useMediaQuery('(prefers-reduced-motion: reduce)');
