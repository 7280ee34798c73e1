// @vitest-environment happy-dom
import { act } from 'react';
import { expect, it, vi } from 'vitest';
import { render } from '#/web/ui/render.fixture';
import { useHeldValue } from './use-held-value';

const Headline = ({ text, isPlaying }: { text: string; isPlaying: boolean }) =>
  useHeldValue(text, text, isPlaying, 1_000);

it('holds a value while playing, then skips to the latest, and follows at once when paused', () => {
  vi.useFakeTimers();
  const { container, rerender } = render(null);
  const show = (text: string, isPlaying = true) => {
    rerender(<Headline text={text} isPlaying={isPlaying} />);
    return container.textContent;
  };
  expect(['a', 'b', 'c', 'd'].map((text) => show(text))).toEqual(['a', 'b', 'b', 'b']);
  act(() => void vi.advanceTimersByTime(1_000));
  expect(show('e')).toBe('d');
  expect(show('e', false)).toBe('e');
  vi.useRealTimers();
});
