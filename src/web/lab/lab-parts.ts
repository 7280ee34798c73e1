/** The parts that an embed can hide. The names appear in addresses, so they can't change. */
export const LAB_PARTS = [
  'faults',
  'controls',
  'knobs',
  'playback',
  'timeline',
  'charts',
  'log',
  'inspector',
] as const;

export type LabPart = (typeof LAB_PARTS)[number];
