/** A code names one case of a drill, in links and in saved progress: `<version>.<level>.<seed>`. */

import type { Drill } from './drills';

export const SEED_COUNT = 1_000_000;
export const LEVELS = [1, 2, 3] as const;
export type Level = (typeof LEVELS)[number];

export interface CaseId {
  /** Of the drill's generator, from 1 to the drill's present version. */
  readonly version: number;
  readonly level: Level;
  /** An integer below `SEED_COUNT`. */
  readonly seed: number;
}

export type CodeError = 'malformed' | 'newer';

export const formatCaseCode = ({ version, level, seed }: CaseId): string => `${version}.${level}.${seed}`;

/** Parses an untrusted code, or says why it names no case of this drill. */
export function parseCaseCode(drill: Drill, code: string): CaseId | CodeError {
  if (!/^\d+\.\d+\.\d+$/.test(code)) return 'malformed';
  const [version = 0, levelNumber, seed = 0] = code.split('.').map(Number);
  if (version > drill.version) return 'newer';
  const level = LEVELS.find((other) => other === levelNumber);
  return version > 0 && level && seed < SEED_COUNT ? { version, level, seed } : 'malformed';
}
