import { expect, it } from 'vitest';
import { formatEmbedCode } from './format-embed-code';

const embed = { src: 'https://example.org/embed/#a', title: 'CAP', width: 960, height: 680 };

it('lets the embedded page copy, share and fill the screen', () => {
  const permissions = / allow="([^"]*)"/.exec(formatEmbedCode(embed))?.[1]?.split('; ');
  expect(permissions).toEqual(['clipboard-write', 'fullscreen', 'web-share']);
});

it('keeps quotation marks inside their attributes', () => {
  expect(formatEmbedCode({ ...embed, src: 'https://example.org/?a="b"', title: 'Q&A "1"' })).toContain(
    'src="https://example.org/?a=%22b%22" title="Q&amp;A &quot;1&quot;"',
  );
});
