import { expect, it } from 'vitest';
import { parseStyles, toStandaloneSvg } from './standalone-svg';

const styles = parseStyles([
  ':root{--ink:#111;--link:#00f;--font-ui:"Fallback",Arial}',
  '@media screen and (prefers-color-scheme:dark){:root:not([data-theme=light]){--ink:#eee;--link:#7bf}}',
  '@font-face{font-family:Fallback;src:local(Arial)}@font-face{font-family:Fallback;src:url(a.woff2)}',
  '.disc{fill:var(--ink)}.name{font-family:var(--font-ui)}.disc:hover{fill:var(--link)}.menu .disc{fill:red}.button{color:var(--link)}',
  '@media print{.grip{display:none}}',
]);
const createSvg = (content: string) => `<svg viewBox="0 0 9 9"><title>Lost.</title>${content}</svg>`;
const disc = '<circle class="disc" r="4"></circle>';

it('inlines only the rules that apply, for both themes', () => {
  const svg = toStandaloneSvg(createSvg(disc), styles);
  expect(svg).toContain('.disc{fill:var(--ink)}');
  expect(svg).toContain('--ink:#eee');
  expect(svg).not.toMatch(/--link|hover|menu|button/);
});

it('keeps no font that needs a download', () => {
  const svg = toStandaloneSvg(createSvg('<text class="name">A</text>'), styles);
  expect(svg).toContain('src:local(Arial)');
  expect(svg).not.toContain('url(');
});

it('applies the print rules', () => {
  expect(toStandaloneSvg(createSvg(`${disc}<path class="grip"></path>`), styles)).toContain(
    'all{.grip{display:none}}',
  );
});

it('removes hidden placeholder elements', () => {
  const svg = toStandaloneSvg(createSvg(`${disc}<g display="none"><path class="disc"></path></g>`), styles);
  expect(svg).not.toContain('<path');
});

it('throws if the image is empty or no rule applies', () => {
  expect(() => toStandaloneSvg(createSvg(''), styles)).toThrow('The image is empty.');
  expect(() => toStandaloneSvg(createSvg('<circle class="other"></circle>'), styles)).toThrow('No CSS rule');
});
