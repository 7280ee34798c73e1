/** `lab prove [lesson]`: every sentence the lab can decide. Exit 1 if one failed, 3 if a budget ran out before. */

import process from 'node:process';
import { loadStages } from '#/catalogue/stages';
import type { Found, FoundLesson } from '#/course/catalogue/read';
import { proveLesson } from '#/course/verify/lesson';
import type { Verdict } from '#/course/verify/verdict';
import { insteadOf } from '#/sim';
import { type Answer, BadInput, columns } from '../answer';
import { type Asked, partOf } from '../asked';
import { protocolOf } from '../house';
import type { KeptProofs } from '../kept-proofs';
import { placedOn } from '../page';
import { placeholdersIn } from '../placeholders';

export async function prove(found: Found, asked: Asked, kept: KeptProofs): Promise<Answer> {
  const [, wanted] = asked.words;
  const lessons = found.lessons.filter(({ slug }) => wanted === undefined || slug === wanted);
  if (wanted !== undefined && lessons.length === 0) {
    const all = found.lessons.map(({ slug }) => slug);
    throw new BadInput(`There is no lesson called ${wanted}.${insteadOf(wanted, all)}`);
  }
  const verdicts: Verdict[] = [];
  for (const lesson of partOf(lessons, asked))
    verdicts.push(...(kept.of(lesson) ?? (await proved(lesson, kept))));
  const failed = verdicts.some((v) => v.verdict === 'failed');
  const open = verdicts.some((v) => v.verdict === 'unknown');
  return { json: verdicts, lines: lines(verdicts), exit: failed ? 1 : open ? 3 : 0 };
}

/** The first verdict also says what all of them cost. That is not kept: kept verdicts cost nothing. */
async function proved(lesson: FoundLesson, kept: KeptProofs): Promise<readonly Verdict[]> {
  const before = process.cpuUsage();
  const verdicts = [...placeholdersIn(lesson.slug, lesson.texts ?? {}), ...(await verdictsOn(lesson))];
  kept.keep(lesson, verdicts);
  const { user, system } = process.cpuUsage(before);
  return verdicts.map((verdict, i) =>
    i === 0 ? { ...verdict, cpuSeconds: (user + system) / 1e6 } : verdict,
  );
}

async function verdictsOn({ slug, data, texts }: FoundLesson): Promise<readonly Verdict[]> {
  const { scenario, stages } = (data ?? {}) as { scenario?: { protocol?: unknown }; stages?: unknown };
  const named = Array.isArray(stages) ? stages.map(String) : [];
  const page = texts?.['lesson.mdx'];
  try {
    const placed = page === undefined ? undefined : await placedOn(page);
    const module = await protocolOf(String(scenario?.protocol ?? 'rpc'));
    return proveLesson(slug, data, module, await loadStages(named), placed);
  } catch (error) {
    const detail = error instanceof Error ? error.message : String(error);
    return [{ lesson: slug, kind: 'schema', id: 'lesson', verdict: 'failed', detail }];
  }
}

function lines(verdicts: readonly Verdict[]): readonly string[] {
  const count = (word: Verdict['verdict']) => verdicts.filter((v) => v.verdict === word).length;
  const rows = verdicts.map((v) => [
    v.verdict === 'failed' ? 'FAILED' : v.verdict,
    v.lesson,
    `${v.kind} ${v.id}`,
    v.detail,
  ]);
  return [...columns(rows), `${count('held')} held, ${count('failed')} failed, ${count('unknown')} unknown.`];
}
