import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ciede2000, contrast, difference, type Vision } from './colour.fixture';
import { backgrounds, type ColourName, graphicColours, hues, lengths, palette, textColours } from './tokens';

const css = readFileSync(new URL('./tokens.css', import.meta.url), 'utf8');

/** The declarations of every rule whose selector list contains the text. */
function findDeclarations(source: string, selector: string): Record<string, string>[] {
  return [...source.matchAll(/([^{};]*)\{([^{}]*)\}/g)]
    .filter(([, head = '']) => head.split(',').some((part) => part.trim() === selector))
    .map(([, , body = '']) =>
      Object.fromEntries([...body.matchAll(/--([\w-]+):\s*([^;]+);/g)].map(([, k = '', v = '']) => [k, v])),
    );
}

const colours = (rules: Record<string, string>[]): Record<string, string> =>
  Object.assign({}, ...rules.filter((rule) => rule.paper?.startsWith('#')));

describe('tokens.css', () => {
  test('matches the light palette, on the root and in a nested theme', () => {
    expect(colours(findDeclarations(css, ':root'))).toEqual(palette.light);
    expect(colours(findDeclarations(css, '[data-theme="light"]'))).toEqual(palette.light);
  });

  test('matches the dark palette, by system preference and by attribute', () => {
    expect(colours(findDeclarations(css, ':root:not([data-theme="light"])'))).toEqual(palette.dark);
    expect(colours(findDeclarations(css, '[data-theme="dark"]'))).toEqual(palette.dark);
  });

  test('matches the lengths', () => {
    const root = Object.assign({}, ...findDeclarations(css, ':root'));
    for (const [name, px] of Object.entries(lengths)) expect(root[name]).toBe(`${px}px`);
  });

  test('overrides every colour in forced-colours mode', () => {
    const forced = findDeclarations(css, '[data-theme]').find((rule) => rule.paper === 'Canvas') ?? {};
    expect(Object.keys(forced)).toEqual(expect.arrayContaining(Object.keys(palette.light)));
  });

  test('fails the comparison if one digit changes', () => {
    const changed = css.replaceAll('#1c3c96', '#1c3c97');
    expect(colours(findDeclarations(changed, ':root'))).not.toEqual(palette.light);
  });
});

const themes = ['light', 'dark'] as const;

/** Returns the pairs with less contrast than `ratio`, as "colour on background". */
function findLowContrast(
  set: Record<ColourName, string>,
  names: readonly ColourName[],
  ratio: number,
): string[] {
  return names.flatMap((name) =>
    backgrounds
      .filter((background) => contrast(set[name], set[background]) < ratio)
      .map((background) => `${name} on ${background}`),
  );
}

describe.each(themes)('contrast, %s', (theme) => {
  const set = palette[theme];

  test('text reaches 4.5 on paper, surface and sunk', () => {
    expect(findLowContrast(set, textColours, 4.5)).toEqual([]);
  });

  test('graphics reach 3 on paper, surface and sunk', () => {
    expect(findLowContrast(set, graphicColours, 3)).toEqual([]);
  });

  test('text on a filled hue reaches 4.5', () => {
    for (const hue of hues) expect(contrast(set[hue], set[`on-${hue}`]), hue).toBeGreaterThanOrEqual(4.5);
  });

  test('rejects a colour too close to its background', () => {
    expect(findLowContrast(set, ['rule'], 3)).not.toEqual([]);
    expect(findLowContrast({ ...set, 'ink-3': set.edge }, textColours, 4.5)).toContain('ink-3 on surface');
  });
});

const visions: Vision[] = ['normal', 'deutan', 'protan', 'tritan'];

/** The smallest CIEDE2000 difference between any two of the colours, over the given visions. */
function minDifference(colourList: readonly string[], visionTypes: readonly Vision[] = visions): number {
  return Math.min(
    ...visionTypes.flatMap((vision) =>
      colourList.flatMap((a, i) => colourList.slice(i + 1).map((b) => difference(a, b, vision))),
    ),
  );
}

describe('hues are distinguishable with and without colour blindness', () => {
  // Amber and plum are both light in the dark theme, so tritanopia has a lower threshold.
  test.each([
    ['light', 13.5, 11.3],
    ['dark', 15.3, 12.5],
  ] as const)('%s: at least %d, and %d when blue cones are missing', (theme, min, minTritan) => {
    const list = hues.map((hue) => palette[theme][hue]);
    expect(minDifference(list, ['normal', 'deutan', 'protan'])).toBeGreaterThanOrEqual(min);
    expect(minDifference(list)).toBeGreaterThanOrEqual(minTritan);
  });

  test('rejects a red and a green that look alike with deuteranopia', () => {
    expect(difference('#b3492d', '#6f7f2f', 'normal')).toBeGreaterThan(20);
    expect(minDifference(['#b3492d', '#6f7f2f'])).toBeLessThan(11);
  });

  test('ciede2000 matches published pairs (Sharma 2005, rows 1, 7 and 25)', () => {
    expect(ciede2000([50, 2.6772, -79.7751], [50, 0, -82.7485])).toBeCloseTo(2.0425, 4);
    expect(ciede2000([50, 0, 0], [50, -1, 2])).toBeCloseTo(2.3669, 4);
    expect(ciede2000([60.2574, -34.0099, 36.2677], [60.4626, -34.1751, 39.4387])).toBeCloseTo(1.2644, 4);
  });
});
