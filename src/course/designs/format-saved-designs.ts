import { DesignError } from '#/engine/designs/schema';
import { decodeDesign } from './design-link';
import { type OutlineEntry, outlineDesign } from './design-outline';

const listLines = (entries: readonly OutlineEntry[]): string[] =>
  entries.flatMap(({ text, entries: inner }) => [
    `- ${text}`,
    ...listLines(inner).map((line) => `  ${line}`),
  ]);

function formatSavedDesign(source: string): string {
  try {
    const { name, design } = decodeDesign(source);
    const outline = listLines(outlineDesign(design)).join('\n');
    return `# ${name}\n\n${outline}\n\nAs JSON: ${JSON.stringify(design)}\n`;
  } catch (error) {
    if (!(error instanceof DesignError)) throw error;
    return `# A design that can’t be read\n\nIt was saved as: ${source}\n`;
  }
}

/**
 * Returns a text file with each design's cards in words, and all of it as JSON. A damaged one is kept as it is.
 * @param sources Texts for `decodeDesign`.
 */
export const formatSavedDesigns = (sources: readonly string[]): string =>
  sources.map(formatSavedDesign).join('\n');
