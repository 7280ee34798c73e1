import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { examples } from '#/engine/checkers';
import { serializeHistory } from '#/engine/run-export/serialize-history';
import { MAX_LINK_LENGTH } from '#/engine/share-links/packed-json';
import { createDraft, draftToHistory } from '../editor/draft';
import { decodeDraftLink, encodeDraftLink, isDraftLink } from './draft-link';
import { toFileName } from './file-name';
import { getExcerpt, parseText } from './parse-text';

const histories = examples.map(({ history }) => history);
const firstHistory = histories[0] as (typeof histories)[number];

describe('parseText', () => {
  it('parses one history or several', async () => {
    const single = await parseText(serializeHistory(firstHistory, 'register'), 'x');
    expect(single).toMatchObject({ ok: true, histories: [{ history: firstHistory, object: 'register' }] });
    const several = await parseText(`[${histories.map((h) => serializeHistory(h)).join()}]`, 'x');
    expect(several.ok && several.histories).toHaveLength(histories.length);
  });
  it('parses exported initial values per key', async () => {
    const operations = firstHistory.operations.map((op) => ({ ...op, key: 'x' }));
    const history = { ...firstHistory, operations, initial: { x: 9, y: 4 } };
    expect(await parseText(serializeHistory(history), 'x')).toMatchObject({ histories: [{ history }] });
  });
  it('reports the position of an error in a history, with an excerpt', async () => {
    const invalid = serializeHistory(firstHistory).replace('"write"', '"wrote"');
    const parsed = await parseText(invalid, 'x');
    expect(parsed).toMatchObject({ ok: false, line: 5 });
    if (!parsed.ok) expect(parsed.excerpt.text.slice(parsed.excerpt.at)).toMatch(/^"wrote"/);
  });
  it('rejects invalid JSON and empty text', async () => {
    expect(await parseText('{"ops": [{"a": 1}', 'x')).toMatchObject({ ok: false });
    expect(await parseText('', 'x')).toMatchObject({ ok: false, line: 1, column: 1 });
  });
  it('never throws', async () => {
    await fc.assert(
      fc.asyncProperty(fc.string(), async (text) => typeof (await parseText(text, 'x')).ok === 'boolean'),
    );
  });
  it('keeps the excerpt short in a long line', () => {
    const { text, at } = getExcerpt(`${'x'.repeat(500)}!${'y'.repeat(500)}`, 1, 501);
    expect(text[at]).toBe('!');
    expect(text.length).toBeLessThan(100);
  });
});

describe('draft links', () => {
  const draft = createDraft(firstHistory, 'register');
  it('round-trip a draft', async () => {
    for (const history of histories) {
      const hash = encodeDraftLink(createDraft(history, 'register')) ?? '';
      expect(isDraftLink(hash)).toBe(true);
      const parsed = decodeDraftLink(hash);
      expect('draft' in parsed && draftToHistory(parsed.draft)).toEqual(history);
    }
  });
  it('keep initial values per key and warnings', async () => {
    const keyed = createDraft({ ...firstHistory, initial: { x: 9, y: 4 } }, 'register', [
      '1 read was ignored.',
    ]);
    expect(decodeDraftLink(encodeDraftLink(keyed) ?? '')).toEqual({ draft: keyed });
  });
  it('are not created for a draft that is too long', async () => {
    const operations = Array.from({ length: 3_000 }, (_, i) => ({
      ...(draft.operations[0] as (typeof draft.operations)[number]),
      id: i + 1,
      value: `${(i * 7919) % 10_007}-${(i * 104_729) % 99_991}`,
      start: i * 10 + ((i * 31) % 7),
      end: i * 10 + 8,
    }));
    expect(encodeDraftLink({ ...draft, operations })).toBeNull();
  });
  it('give an error if damaged, empty or from a newer version', async () => {
    const hash = encodeDraftLink(draft) ?? '';
    for (const invalid of [
      `${hash.slice(0, -9)}`,
      '#h=',
      '#h=v1.',
      '#h=v1.!!',
      `#h=v1.${'A'.repeat(MAX_LINK_LENGTH)}`,
    ]) {
      expect(decodeDraftLink(invalid)).toHaveProperty('error');
    }
    expect(decodeDraftLink(hash.replace('v1', 'v2'))).toMatchObject({
      error: expect.stringContaining('newer'),
    });
  });
  it('never throw on random input', async () => {
    await fc.assert(
      fc.asyncProperty(fc.base64String({ maxLength: 200 }), async (randomText) => {
        expect(decodeDraftLink(`#h=v1.${randomText.replace(/[+/=]/g, '_')}`)).toHaveProperty('error');
      }),
      { numRuns: 200 },
    );
  });
});

it('toFileName removes unsafe characters', () => {
  expect(toFileName('A stale read?')).toBe('a-stale-read.json');
  expect(toFileName('../..')).toBe('history.json');
});
