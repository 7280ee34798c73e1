/**
 * Lessons that held, and have not changed since, are not proved twice on one machine. What is kept of a lesson counts
 * only as long as all that it rests on is the same: its folder, the prover with the rooms below it, the packages and Node.
 * A machine that tests for others (`CI`) keeps nothing.
 */

import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { z } from 'zod';
import type { FoundLesson } from '#/course/catalogue/read';
import type { Verdict } from '#/course/verify/verdict';
import { proveOutput } from './output';

const ROOMS = ['sim', 'protocols', 'checkers', 'history', 'search', 'scenario', 'course', 'catalogue', 'cli'];

const onFile = z.strictObject({ hash: z.string(), verdicts: proveOutput });

export interface KeptProofs {
  /** Null where there are none that count. */
  readonly of: (lesson: FoundLesson) => readonly Verdict[] | null;
  readonly keep: (lesson: FoundLesson, verdicts: readonly Verdict[]) => void;
}

export const nothingKept: KeptProofs = { of: () => null, keep: () => undefined };

export function keptProofs(
  root: string,
  env: Readonly<Record<string, string | undefined>> = process.env,
): KeptProofs {
  if (env['CI']) return nothingKept;
  const home = join(root, '.cache/proofs');
  let engine = '';
  const hashOf = ({ texts = {} }: FoundLesson): string => {
    engine ||= digest([process.version, ...filesBelow(root)]);
    return digest([engine, ...Object.entries(texts).flat()]);
  };
  return {
    of(lesson) {
      const kept = readKept(join(home, `${lesson.slug}.json`));
      return kept && kept.hash === hashOf(lesson) ? kept.verdicts : null;
    },
    keep(lesson, verdicts) {
      if (verdicts.some(({ verdict }) => verdict !== 'held')) return;
      mkdirSync(home, { recursive: true });
      writeFileSync(join(home, `${lesson.slug}.json`), JSON.stringify({ hash: hashOf(lesson), verdicts }));
    },
  };
}

/** What another version has written, or half a file, counts for nothing. */
function readKept(path: string): z.infer<typeof onFile> | null {
  try {
    return onFile.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return null;
  }
}

/** Each file that can change a verdict, besides the lesson's own: its path, and its text. */
function filesBelow(root: string): readonly string[] {
  const sources = ROOMS.flatMap((room) =>
    readdirSync(join(root, 'src', room), { recursive: true, encoding: 'utf8' })
      .filter((path) => /\.(?:ts|json)$/.test(path) && !path.endsWith('.test.ts'))
      .sort()
      .map((path) => join('src', room, path)),
  );
  return ['package-lock.json', ...sources].flatMap((path) => [path, readFileSync(join(root, path), 'utf8')]);
}

/** Each text with its length before it, so that no two lists read alike. */
function digest(texts: readonly string[]): string {
  const hash = createHash('sha256');
  for (const text of texts) hash.update(`${text.length} `).update(text);
  return hash.digest('hex');
}
