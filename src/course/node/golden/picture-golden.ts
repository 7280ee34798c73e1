/**
 * Pins each picture's caption beside its frames' verdicts, and each question beside its key and feedback. No program
 * can tell whether they agree, so a change to either fails until a reader has renewed the file.
 */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { failed, type ItemResult, passed } from '#/course/verify/verification-result';
import {
  type ComputedPicture,
  getFrame,
  listPositions,
  type Position,
} from '../../pictures/computed-picture';
import { formatQuestion } from './format-question';
import { getGoldenPath } from './golden-path';

/** Of a curve with more points, the file has every fifth and the last. */
const MAX_POINTS = 40;

function isListed({ controls, kind }: ComputedPicture, position: Position): boolean {
  return (
    kind !== 'curve' ||
    controls.every(({ name, options: { length } }) => {
      const index = position[name] ?? 0;
      return length <= MAX_POINTS || index % 5 === 0 || index === length - 1;
    })
  );
}

/** Lists each different verdict once, after the positions that give it. */
function formatPicture(id: string, picture: ComputedPicture): string {
  const { caption, controls } = picture;
  const positionsByVerdict = new Map<string, string[]>();
  for (const position of listPositions(controls).filter((other) => isListed(picture, other))) {
    const { status, headline, reason } = getFrame(picture, position).verdict;
    const verdict = `${status}: ${headline} ${reason}`.trim();
    const label = controls.map(({ name, options }) => options[position[name] ?? -1]).join(' / ');
    positionsByVerdict.set(verdict, [...(positionsByVerdict.get(verdict) ?? []), label]);
  }
  const bracket = (text: string) => (text ? `[${text}] ` : '');
  return [
    `# ${id} ${bracket(controls.map(({ label }) => label).join(' / '))}`.trim(),
    caption,
    ...[...positionsByVerdict].map(([verdict, positions]) => `  ${bracket(positions.join('; '))}${verdict}`),
    '',
  ].join('\n');
}

const formatPictures = (verdicts: readonly ItemResult[]): string =>
  verdicts.flatMap(({ id, picture }) => (picture ? formatPicture(id, picture) : [])).join('\n');

const formatGolden = (verdicts: readonly ItemResult[]): string =>
  [formatPictures(verdicts), ...verdicts.map(({ question }) => question && formatQuestion(question))]
    .filter(Boolean)
    .join('\n');

/** Writes a lesson's `pictures.txt` from the pictures and questions of its verification. */
export function recordPictureGolden(root: string, lesson: string, verdicts: readonly ItemResult[]): void {
  writeFileSync(getGoldenPath(root, lesson, 'pictures.txt'), formatGolden(verdicts));
}

/** Compares the computed pictures with `pictures.txt`. A failure quotes the first line that differs. */
export function verifyPictureGolden(
  root: string,
  lesson: string,
  verdicts: readonly ItemResult[],
): ItemResult {
  const path = getGoldenPath(root, lesson, 'pictures.txt');
  const pinned = (existsSync(path) ? readFileSync(path, 'utf8') : '').split(/\r?\n/);
  const actual = formatGolden(verdicts).split('\n');
  const longer = pinned.length > actual.length ? pinned : actual;
  const index = longer.findIndex((_, i) => pinned[i] !== actual[i]);
  const verdict =
    index < 0
      ? passed('The captions, verdicts and questions are as pinned.')
      : failed(
          `Line ${index + 1} was "${pinned[index] ?? ''}", and is now "${actual[index] ?? ''}". Run npm run lesson -- ${lesson} --update, and read whether each caption agrees with its verdicts, and each key with its feedback.`,
        );
  return { lesson, kind: 'picture', id: 'tests/pictures.txt', ...verdict };
}
