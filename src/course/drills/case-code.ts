/** A code names one case of a drill, in links and in saved progress: `<version>.<level>.<seed>`. */

/** Raise it whenever a seed would give another case. `generators.test.ts` notices that. */
export const GENERATOR_VERSION = 1;
export const SEED_COUNT = 1_000_000;
export const LEVELS = [1, 2, 3] as const;
export type Level = (typeof LEVELS)[number];

export interface CaseId {
  readonly level: Level;
  /** An integer below `SEED_COUNT`. */
  readonly seed: number;
}

export type CodeError = 'malformed' | 'older' | 'newer';

export const formatCaseCode = ({ level, seed }: CaseId): string => `${GENERATOR_VERSION}.${level}.${seed}`;

/** Parses an untrusted code, or says why it names no case of today's generators. */
export function parseCaseCode(code: string): CaseId | CodeError {
  if (!/^\d+\.\d+\.\d+$/.test(code)) return 'malformed';
  const [version = 0, levelNumber, seed = 0] = code.split('.').map(Number);
  if (version !== GENERATOR_VERSION) return version < GENERATOR_VERSION ? 'older' : 'newer';
  const level = LEVELS.find((other) => other === levelNumber);
  return level && seed < SEED_COUNT ? { level, seed } : 'malformed';
}
