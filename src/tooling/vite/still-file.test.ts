import { expect, it } from 'vitest';
import { stillFile, stylesOf } from './still-file';

const styles = stylesOf([
  ':root{--ink:#111;--link:#00f;--font-ui:"Fallback",Arial}',
  '@media screen and (prefers-color-scheme:dark){:root:not([data-theme=light]){--ink:#eee;--link:#7bf}}',
  '@font-face{font-family:Fallback;src:local(Arial)}@font-face{font-family:Fallback;src:url(a.woff2)}',
  '.disc{fill:var(--ink)}.name{font-family:var(--font-ui)}.disc:hover{fill:var(--link)}.menu .disc{fill:red}.button{color:var(--link)}',
  '@media print{.grip{display:none}}',
]);
const drawn = (inside: string) => `<svg viewBox="0 0 9 9"><title>Lost.</title>${inside}</svg>`;
const disc = '<circle class="disc" r="4"></circle>';

it('brings the styles of what is drawn, in both themes, and no others', () => {
  const file = stillFile(drawn(disc), styles);
  expect(file).toContain('.disc{fill:var(--ink)}');
  expect(file).toContain('--ink:#eee');
  expect(file).not.toMatch(/--link|hover|menu|button/);
});

it('fetches nothing: an image may not', () => {
  const file = stillFile(drawn('<text class="name">A</text>'), styles);
  expect(file).toContain('src:local(Arial)');
  expect(file).not.toContain('url(');
});

it('is as on paper, where nothing can be taken hold of', () => {
  expect(stillFile(drawn(`${disc}<path class="grip"></path>`), styles)).toContain('all{.grip{display:none}}');
});

it('leaves out what waits for a message', () => {
  const file = stillFile(drawn(`${disc}<g display="none"><path class="disc"></path></g>`), styles);
  expect(file).not.toContain('<path');
});

it('refuses an empty picture, and one whose styles are missing', () => {
  expect(() => stillFile(drawn(''), styles)).toThrow('Nothing is drawn in this picture.');
  expect(() => stillFile(drawn('<circle class="other"></circle>'), styles)).toThrow('No style of the lab');
});
