/** Turns the work from removed features into one text file. */

import { inflateText } from '#/engine/share-links/packed-json';
import type { Progress } from './progress';
import { listSavedAttacks, listSavedDesigns } from './removed-work';

/** More than the design editor could save. It bounds what a hostile file can unpack to. */
const MAX_DESIGN_BYTES = 1_000_000;

const formatSection = (heading: string, body: string): string => `# ${heading}\n\n${body}\n`;

/**
 * @param source Any checksum and a dot, and then base64url of a deflated text: a line with the name, and then JSON.
 * A damaged one is kept as it is.
 */
function formatDesign(source: string): string {
  try {
    const text = inflateText(source.slice(source.indexOf('.') + 1), MAX_DESIGN_BYTES) ?? '';
    const [name, ...json] = text.split('\n');
    return formatSection(`Design: ${name}`, JSON.stringify(JSON.parse(json.join('\n')), null, 2));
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
