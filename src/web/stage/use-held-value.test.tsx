// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, it, vi } from 'vitest';
import { useHeldValue } from './use-held-value';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;

const Headline = ({ text, isPlaying }: { text: string; isPlaying: boolean }) =>
  useHeldValue(text, text, isPlaying, 1_000);

it('holds a value while playing, then skips to the latest, and follows at once when paused', () => {
  vi.useFakeTimers();
  const container = document.createElement('div');
  const root = createRoot(container);
  const show = (text: string, isPlaying = true) => {
    act(() => root.render(<Headline text={text} isPlaying={isPlaying} />));
    return container.textContent;
  };
  expect(['a', 'b', 'c', 'd'].map((text) => show(text))).toEqual(['a', 'b', 'b', 'b']);
  act(() => void vi.advanceTimersByTime(1_000));
  expect(show('e')).toBe('d');
  expect(show('e', false)).toBe('e');
  vi.useRealTimers();
});
