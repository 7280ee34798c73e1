/** `lab pictures`: computes a lesson's pictures and prints every frame. Exits with 1 if a check fails. */

import { projectRoot } from '#/course/node/load-content';
import { createVerificationCache, disabledCache } from '#/course/node/verification-cache';
import { verifyRawLesson } from '#/course/node/verify-lesson';
import { formatPosition, getFrame, listPositions } from '#/course/pictures/computed-picture';
import type { ItemResult } from '#/course/verify/verification-result';
import { type ConfigureCommand, formatTable, getExitCode } from '../command';
import { createNotFoundError } from '../scenario-options';

export const configure: ConfigureCommand = (command, context) => {
  command.argument('<lesson>', 'a lesson’s slug').action(async (slug: string) => {
    const { lessons } = await context.loadContent(slug);
    const lesson = lessons.find((other) => other.slug === slug);
    const slugs = lessons.map((other) => other.slug);
    if (!lesson) throw createNotFoundError('lesson', slug, slugs);
    const cache = context.useVerificationCache ? createVerificationCache(projectRoot) : disabledCache;
    const verdicts = (cache.get(lesson) ?? (await verifyRawLesson(lesson, ['picture']))).filter(
      ({ kind, verdict }) => kind === 'picture' || verdict !== 'passed',
    );
    context.print({
      json: verdicts,
      lines: verdicts.length > 0 ? verdicts.flatMap(formatPicture) : [`${slug} has no pictures.`],
      exitCode: getExitCode(
        verdicts.some(({ verdict }) => verdict !== 'passed'),
        false,
      ),
    });
  });
};

function formatPicture({ kind, id, verdict, detail, picture }: ItemResult): readonly string[] {
  const heading = `${kind} ${id}: ${verdict === 'passed' ? verdict : 'FAILED'}. ${detail}`;
  if (!picture) return [heading, ''];
  const rows = listPositions(picture.controls).map((position) => {
    const { status, headline, reason } = getFrame(picture, position).verdict;
    return ['', formatPosition(picture.controls, position), status, `${headline} ${reason}`];
  });
  return [heading, ...formatTable(rows), ''];
}
