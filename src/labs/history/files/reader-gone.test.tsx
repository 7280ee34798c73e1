// @vitest-environment happy-dom
import { act, createRef } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it, vi } from 'vitest';
import { createDesk } from '../document/desk';
import { shelfOn } from '../document/shelf';
import { example } from '../example';
import { type OpenHandle, OpenPanel } from './OpenPanel';

const gone = () => Promise.reject(new TypeError('error loading dynamically imported module'));

it('what reads files may be gone: that is said, with what to do, and the drawing stays', async () => {
  (globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;
  const page = document.body.appendChild(document.createElement('div'));
  const root = createRoot(page);
  const panel = createRef<OpenHandle>();
  const desk = createDesk(
    example,
    shelfOn(() => null),
  );
  act(() => root.render(<OpenPanel desk={desk} hash="" ref={panel} fetchReader={gone} />));
  await act(async () => {
    panel.current?.take(new File(['a history'], 'a.json'));
  });
  await act(() => vi.waitFor(() => expect(page.textContent).toMatch(/could not be loaded.*reload the page/)));
  expect(desk.store.getState().drawn).toBe(example);
  act(() => root.unmount());
});
