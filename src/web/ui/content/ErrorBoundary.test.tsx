// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, it } from 'vitest';
import { click, render, takeWarnings } from '../render.fixture';
import { ErrorBoundary } from './ErrorBoundary';

let shouldThrow = true;
const Child = () => {
  if (shouldThrow) throw new Error('Render failed.');
  return <p>recovered</p>;
};
const createTree = (resetKey = 'one') => (
  <>
    <h1>Still here</h1>
    <ErrorBoundary
      resetKey={resetKey}
      fallback={({ message, retry }) => (
        <button type="button" onClick={retry}>
          {message}
        </button>
      )}
    >
      <Child />
    </ErrorBoundary>
  </>
);

beforeEach(() => {
  shouldThrow = true;
});
// React also logs the errors that a boundary catches.
afterEach(() => expect(takeWarnings().join()).toContain('Render failed.'));

it('replaces only the failed subtree, and re-renders it on retry', () => {
  const { container, get } = render(createTree());
  expect(container.textContent).toBe('Still hereRender failed.');
  click(get('button'));
  expect(container.textContent).toBe('Still hereRender failed.');
  shouldThrow = false;
  click(get('button'));
  expect(container.textContent).toBe('Still hererecovered');
});

it('resets when resetKey changes', () => {
  const { container, rerender } = render(createTree());
  shouldThrow = false;
  rerender(createTree());
  expect(container.textContent).toContain('failed');
  rerender(createTree('two'));
  expect(container.textContent).toBe('Still hererecovered');
});
