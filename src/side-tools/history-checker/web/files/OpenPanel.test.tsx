// @vitest-environment happy-dom
import { act, createRef } from 'react';
import { expect, it } from 'vitest';
import { render } from '#/web/ui/render.fixture';
import { createDraftStore } from '../editor/draft-store';
import { createEditorStore } from '../editor/editor-store';
import { example } from '../initial-history';
import { type OpenHandle, OpenPanel } from './OpenPanel';

const failToLoad = () => Promise.reject(new TypeError('error loading dynamically imported module'));

it('shows an error and keeps the draft if the parser cannot be loaded', async () => {
  const panel = createRef<OpenHandle>();
  const editor = createEditorStore(
    example,
    createDraftStore(() => null),
  );
  const { container: page } = render(
    <OpenPanel editor={editor} hash="" ref={panel} loadParser={failToLoad} />,
  );
  await act(async () => {
    panel.current?.openFile(new File(['a history'], 'a.json'));
  });
  await act(async () => {
    await expect.poll(() => page.textContent).toMatch(/could not be loaded.*reload the page/);
  });
  expect(editor.store.getState().draft).toBe(example);
});
