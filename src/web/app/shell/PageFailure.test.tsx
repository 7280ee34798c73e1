// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { render, takeWarnings } from '#/web/ui/render.fixture';
import { App } from '../App';
import { watchImportErrors } from '../load-failure';
import type { Page } from '../load-page';

const ThrowingPage = () => {
  throw new Error('Render failed.');
};
const createPage = (path: string, element: Page['element']): Page => ({
  path,
  element,
  route: { page: 'lab' },
  title: path,
  description: '',
  hasDeferredContent: false,
});

it('shows an error with recovery actions, and renders the next page normally', () => {
  const { container, rerender } = render(<App page={createPage('lab/', <ThrowingPage />)} />);
  expect(takeWarnings()).toEqual([expect.stringContaining('Render failed.')]);
  const getMainText = () => container.querySelector('main')?.textContent ?? '';
  expect(getMainText()).toMatch(/This page stopped working.*Render failed\./);
  const buttons = [...container.querySelectorAll('main button')].map((button) => button.textContent);
  expect(buttons).toEqual(['Reload the page', 'Download your progress']);
  expect(container.querySelector('header a')).not.toBeNull();
  rerender(<App page={createPage('about/', <h1>About</h1>)} />);
  expect(getMainText()).toBe('About');
});

it('blames the file, and not the app, for a failed import in any wording', () => {
  const error = new SyntaxError("Unexpected token '<'");
  watchImportErrors();
  dispatchEvent(Object.assign(new Event('vite:preloadError'), { payload: error }));
  const LazyPage = () => {
    throw error;
  };
  const { get } = render(<App page={createPage('lab/', <LazyPage />)} />);
  takeWarnings();
  expect(get('main').textContent).toContain('A file of this page didn’t load');
  expect(get('main').textContent).not.toContain('fault in Faultline');
});
