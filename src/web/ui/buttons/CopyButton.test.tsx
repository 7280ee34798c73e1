// @vitest-environment happy-dom
import { act } from 'react';
import { expect, test, vi } from 'vitest';
import { stubBrowser } from '../browser.fixture';
import { render } from '../render.fixture';
import { CopyButton } from './CopyButton';

test('shows the text while the browser refuses to copy it', async () => {
  stubBrowser();
  vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue().mockRejectedValueOnce(new Error('Blocked.'));
  const page = render(
    <CopyButton text={() => 'link'} successMessage="Copied.">
      Copy
    </CopyButton>,
  );
  await act(async () => page.get('button').click());
  expect(page.get<HTMLTextAreaElement>('textarea').value).toBe('link');
  await act(async () => page.get('button').click());
  expect(page.container.textContent).toBe('CopyCopied.');
});
