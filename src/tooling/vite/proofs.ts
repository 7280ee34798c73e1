/**
 * What the prover says of a lesson, stamped into its chunk when the lab is built. A lesson of which a claim does
 * not hold stops the build; while an author writes, `live-proofs.ts` tells the page instead.
 */

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';

export interface Stamped {
  verdict: string;
  detail: string;
}

interface Verdict extends Stamped {
  lesson: string;
  kind: string;
  id: string;
}

/** The verdicts of a lesson's claims, by id. Throws what does not hold, in sentences, and where there is no verdict on it. */
export function stampedClaims(output: string, slug: string): Record<string, Stamped> {
  const verdicts = (JSON.parse(output) as Verdict[]).filter(({ lesson }) => lesson === slug);
  if (verdicts.length === 0) throw new Error(`The prover says nothing of ${slug}.`);
  const broken = verdicts.filter((v) => v.verdict !== 'held');
  if (broken.length > 0) {
    throw new Error(broken.map((v) => `${v.kind} ${v.id}: ${v.verdict}. ${v.detail}`).join('\n'));
  }
  const claims = verdicts.filter((v) => v.kind === 'claim');
  return Object.fromEntries(claims.map(({ id, verdict, detail }) => [id, { verdict, detail }]));
}

let answer: Promise<string> | undefined;

/**
 * The verdicts on a lesson. The tests have run the prover on these very files a moment before they build, and say where
 * its answer is (`FAULTLINE_PROOFS`); else it is run here, once for all lessons.
 */
export async function prove(root: string, slug: string): Promise<Record<string, Stamped>> {
  const { FAULTLINE_PROOFS: answered } = process.env;
  answer ??= answered ? readFile(answered, 'utf8') : onAllCores(root);
  return stampedClaims(await answer, slug);
}

async function onAllCores(root: string): Promise<string> {
  const length = Math.min(availableParallelism(), 16);
  const parts = Array.from({ length }, (_, i) =>
    runProver(root, ['--part', `${i + 1}`, '--of', `${length}`]),
  );
  return JSON.stringify((await Promise.all(parts)).flat());
}

/** `lab prove` in a process of its own. Rejects with what it printed if it came to no verdicts. */
export function runProver(root: string, args: readonly string[], signal?: AbortSignal): Promise<Verdict[]> {
  const line = ['--import', 'tsx', 'src/cli/main.ts', 'prove', ...args, '--json'];
  return new Promise<string>((resolve, reject) => {
    // It also ends with an error if a claim does not hold, and then the verdicts say so.
    execFile(process.execPath, line, { cwd: root, maxBuffer: 2 ** 26, signal }, (error, stdout, stderr) =>
      stdout === '' ? reject(new Error(stderr || error?.message)) : resolve(stdout),
    );
  }).then((output) => JSON.parse(output));
}
