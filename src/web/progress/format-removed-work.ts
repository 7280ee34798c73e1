/** Turns the work from removed features into one text file. */

import * as z from 'zod/mini';
import type { Progress } from './progress';
import { listSavedAttacks, listSavedDesigns } from './removed-work';

const designSchema = z.object({ name: z.string(), design: z.unknown() });

const formatSection = (heading: string, body: string): string => `# ${heading}\n\n${body}\n`;

/** @param source `{ name, design }` as JSON. A damaged one is kept as it is. */
function formatDesign(source: string): string {
  try {
    const { name, design } = designSchema.parse(JSON.parse(source));
    return formatSection(`Design: ${name}`, JSON.stringify(design, null, 2));
  } catch {
    return formatSection('A design that can’t be read', source);
  }
}

/** Returns a section for each draft of code, each design and each attack in a sandbox. Newer drafts and designs come first. */
export function formatRemovedWork(progress: Progress): string {
  const code = Object.entries(progress.exercises).flatMap(([slug, { drafts }]) =>
    drafts
      .map(({ source, hasPassed }, i) =>
        formatSection(
          `Code for ${slug}: draft ${i + 1} of ${drafts.length}${hasPassed ? ', passed' : ''}`,
          source,
        ),
      )
      .reverse(),
  );
  const attacks = listSavedAttacks(progress).map(([key, { moves, best }]) =>
    formatSection(
      `Attack in a sandbox: ${key}`,
      [
        `Your last moves: ${moves.join(', ') || 'none'}`,
        ...(best ? [`Your win: ${best.join(', ') || 'no moves'}`] : []),
      ].join('\n'),
    ),
  );
  return [...code, ...listSavedDesigns(progress).map(formatDesign), ...attacks].join('\n');
}
