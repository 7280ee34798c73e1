import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { type ItemResult, passed } from '#/course/verify/verification-result';
import type { Status } from '#/engine/results/result';
import { getGoldenPath } from './golden-path';
import { recordPictureGolden, verifyPictureGolden } from './picture-golden';

const CAPTION = 'Only a crash in between loses the order.';

const createItemResult = (caption: string, between: Status): ItemResult => ({
  lesson: 'shop',
  kind: 'picture',
  id: 'crash',
  ...passed(''),
  picture: {
    kind: 'crash-point',
    caption,
    shared: null,
    controls: [
      { name: 'gap', type: 'handle', label: 'Crash', options: ['before', 'between', 'after'], start: 0 },
    ],
    frames: (['ok', between, 'ok'] as const).map((status) => ({
      drawing: null,
      links: [],
      verdict: { status, headline: status === 'ok' ? 'Kept.' : 'Lost.', reason: '' },
    })),
  },
});
const pinned = createItemResult(CAPTION, 'violated');

const root = mkdtempSync(join(tmpdir(), 'pictures-'));
mkdirSync(join(root, 'lessons/shop/tests'), { recursive: true });
recordPictureGolden(root, 'shop', [pinned]);
afterAll(() => rmSync(root, { recursive: true }));

it('pins the caption above each different verdict', () => {
  expect(readFileSync(getGoldenPath(root, 'shop', 'pictures.txt'), 'utf8')).toBe(
    `# crash [Crash]\n${CAPTION}\n  [before; after] ok: Kept.\n  [between] violated: Lost.\n`,
  );
  expect(verifyPictureGolden(root, 'shop', [pinned]).verdict).toBe('passed');
});

it.each([
  ['a reversed caption', 'shop', [createItemResult('No crash loses the order.', 'violated')]],
  ['another verdict', 'shop', [createItemResult(CAPTION, 'ok')]],
  ['a new picture', 'shop', [pinned, pinned]],
  ['a deleted picture', 'shop', []],
  ['a missing file', 'other', [pinned]],
])('fails for %s', (_change, lesson, verdicts) => {
  expect(verifyPictureGolden(root, lesson, verdicts).verdict).toBe('failed');
});

it('fails if the key of a question is flipped against its feedback', () => {
  const createResult = (isYes: boolean): ItemResult => ({
    lesson: 'quiz',
    kind: 'quiz',
    id: 'lost',
    ...passed(''),
    question: {
      kind: 'possibilities',
      id: 'lost',
      name: 'A crash',
      question: 'The shop crashes.',
      section: 'Crashes',
      hints: [],
      reason: 'Save first.',
      items: [{ id: 'order', text: 'Is the order lost?', isYes, because: 'It was only in memory.' }],
    },
  });
  mkdirSync(join(root, 'lessons/quiz/tests'), { recursive: true });
  recordPictureGolden(root, 'quiz', [createResult(true)]);
  expect(verifyPictureGolden(root, 'quiz', [createResult(true)]).verdict).toBe('passed');
  expect(verifyPictureGolden(root, 'quiz', [createResult(false)]).detail).toContain(
    'is now "  Is the order lost? [no] It was only in memory."',
  );
});
