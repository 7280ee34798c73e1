/** The parts that only the Details drawer shows. */
export const DETAILS_PARTS = [
  'log',
  'inspector',
  'statechart',
  'charts',
  'timestamps',
  'consistency',
  'model-limits',
  'knobs',
] as const;

/** The parts that a lesson or an embedding can hide. The names appear in embed URLs, so they can't change. */
export const FIGURE_PARTS = [
  'faults',
  'network',
  'timeline',
  'playback',
  'controls',
  ...DETAILS_PARTS,
] as const;
export type FigurePart = (typeof FIGURE_PARTS)[number];
