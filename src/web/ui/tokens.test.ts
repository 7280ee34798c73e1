import { describe, expect, test } from 'vitest';
import {
  ciede2000,
  TOKENS_CSS as css,
  findDeclarations,
  getColourDifference,
  getContrastRatio,
  mergeColourRules,
  PALETTES,
  type Vision,
} from './colour.fixture';

const backgrounds = ['paper', 'surface', 'sunk', 'well'] as const;

/** Text colours, with a contrast of at least 4.5:1 on every background. */
const textColours = [
  'ink',
  'ink-2',
  'ink-3',
  'link',
  'blue-text',
  'teal-text',
  'amber-text',
  'vermilion-text',
  'plum-text',
  'slate-text',
] as const;

/** The six categorical colours. */
const hues = ['blue', 'teal', 'amber', 'vermilion', 'plum', 'slate'] as const;

/** Colours for shapes, with a contrast of at least 3:1 on every background. */
const graphicColours = [...hues, 'edge', 'link', 'ink'] as const;

type ColourName =
  | (typeof backgrounds | typeof textColours | typeof graphicColours)[number]
  | `on-${(typeof hues)[number]}`
  | 'rule';

const palette = PALETTES as Record<keyof typeof PALETTES, Record<ColourName, string>>;

describe('tokens.css', () => {
  test('has the same light colours on the root and in a nested theme', () => {
    expect(mergeColourRules(findDeclarations(css, ':root'))).toEqual(palette.light);
  });

  test('has the same dark colours by system preference and by attribute', () => {
    expect(mergeColourRules(findDeclarations(css, ':root:not([data-theme="light"])'))).toEqual(palette.dark);
  });

  test.each(['light', 'dark'] as const)('defines every checked colour in the %s theme', (theme) => {
    for (const name of [...backgrounds, ...textColours, ...graphicColours])
      expect(palette[theme][name], name).toMatch(/^#[0-9a-f]{6}$/);
  });

  test('overrides every colour in forced-colours mode', () => {
    const forcedColours = findDeclarations(css, '[data-theme]').find((rule) => rule.paper === 'Canvas') ?? {};
    expect(Object.keys(forcedColours)).toEqual(expect.arrayContaining(Object.keys(palette.light)));
  });

  test('fails the comparison if one digit changes', () => {
    const modifiedCss = css.replaceAll('#1c3c96', '#1c3c97');
    expect(mergeColourRules(findDeclarations(modifiedCss, ':root'))).not.toEqual(palette.light);
  });
});

const themes = ['light', 'dark'] as const;

/** Returns the pairs with less contrast than `ratio`, as "colour on background". */
function findLowContrast(
  themePalette: Record<ColourName, string>,
  names: readonly ColourName[],
  ratio: number,
): string[] {
  return names.flatMap((name) =>
    backgrounds
      .filter((background) => getContrastRatio(themePalette[name], themePalette[background]) < ratio)
      .map((background) => `${name} on ${background}`),
  );
}

describe.each(themes)('contrast, %s', (theme) => {
  const themePalette = palette[theme];

  test('text has a contrast of at least 4.5:1 on every background', () => {
    expect(findLowContrast(themePalette, textColours, 4.5)).toEqual([]);
  });

  test('graphics have a contrast of at least 3:1 on every background', () => {
    expect(findLowContrast(themePalette, graphicColours, 3)).toEqual([]);
  });

  test('text on a filled shape has a contrast of at least 4.5:1', () => {
    for (const hue of hues)
      expect(getContrastRatio(themePalette[hue], themePalette[`on-${hue}`]), hue).toBeGreaterThanOrEqual(4.5);
  });

  test('rejects a colour too close to its background', () => {
    expect(findLowContrast(themePalette, ['rule'], 3)).not.toEqual([]);
    expect(findLowContrast({ ...themePalette, 'ink-3': themePalette.edge }, textColours, 4.5)).toContain(
      'ink-3 on surface',
    );
  });
});

const visions: Vision[] = ['normal', 'deutan', 'protan', 'tritan'];

/** The smallest CIEDE2000 difference between any two of the colours, over the given visions. */
function minDifference(colourList: readonly string[], visionTypes: readonly Vision[] = visions): number {
  return Math.min(
    ...visionTypes.flatMap((vision) =>
      colourList.flatMap((a, i) => colourList.slice(i + 1).map((b) => getColourDifference(a, b, vision))),
    ),
  );
}

describe('hues are distinguishable with and without colour blindness', () => {
  // Amber and plum are both light in the dark theme, so tritanopia has a lower threshold.
  test.each([
    ['light', 13.5, 11.3],
    ['dark', 15.3, 12.5],
  ] as const)('%s theme: hues differ by at least %d, or %d with tritanopia', (theme, min, minTritan) => {
    const hueColours = hues.map((hue) => palette[theme][hue]);
    expect(minDifference(hueColours, ['normal', 'deutan', 'protan'])).toBeGreaterThanOrEqual(min);
    expect(minDifference(hueColours)).toBeGreaterThanOrEqual(minTritan);
  });

  test('rejects a red and a green that look alike with deuteranopia', () => {
    expect(getColourDifference('#b3492d', '#6f7f2f', 'normal')).toBeGreaterThan(20);
    expect(minDifference(['#b3492d', '#6f7f2f'])).toBeLessThan(11);
  });

  test('ciede2000 matches published pairs (Sharma 2005, rows 1, 7 and 25)', () => {
    expect(ciede2000([50, 2.6772, -79.7751], [50, 0, -82.7485])).toBeCloseTo(2.0425, 4);
    expect(ciede2000([50, 0, 0], [50, -1, 2])).toBeCloseTo(2.3669, 4);
    expect(ciede2000([60.2574, -34.0099, 36.2677], [60.4626, -34.1751, 39.4387])).toBeCloseTo(1.2644, 4);
  });
});
