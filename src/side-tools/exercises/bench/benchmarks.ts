export const benchmarks = { exercises: () => import('./exercises') };
