// @vitest-environment happy-dom
import { act } from 'react';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { click, type Rendered, render } from '../render.fixture';
import { type Toast, ToastProvider, useToast } from './Toasts';

let page: Rendered;
beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  page.unmount();
  vi.useRealTimers();
});

function Trigger({ toast }: { toast: Toast }) {
  const show = useToast();
  return (
    <button type="button" id="show" onClick={() => show(toast)}>
      Show
    </button>
  );
}

function show(toast: Toast): void {
  page = render(
    <ToastProvider>
      <Trigger toast={toast} />
    </ToastProvider>,
  );
  expect(page.get('[data-part=toasts]').textContent).toBe('');
  click(page.get('#show'));
}

describe('Toasts', () => {
  test('expire after 8 s', () => {
    show({ text: 'Link copied.' });
    expect(page.get('[data-part=toasts]').textContent).toContain('Link copied.');
    act(() => void vi.advanceTimersByTime(7900));
    expect(page.get('[data-part=toasts]').textContent).toContain('Link copied.');
    act(() => void vi.advanceTimersByTime(200));
    expect(page.get('[data-part=toasts]').textContent).toBe('');
  });

  test('stay until dismissed if they have an action', () => {
    const onUndo = vi.fn<() => void>();
    show({ text: 'B crashed.', action: { label: 'Undo', onSelect: onUndo } });
    act(() => void vi.advanceTimersByTime(60_000));
    click(page.get('[data-part=toasts] button'));
    expect(onUndo).toHaveBeenCalledTimes(1);
    expect(page.get('[data-part=toasts]').textContent).toBe('');
  });

  test('wait while they have the focus', () => {
    show({ text: 'Link copied.' });
    const dismiss = page.get('[data-part=toasts] button');
    act(() => dismiss.focus());
    act(() => void vi.advanceTimersByTime(60_000));
    expect(dismiss.isConnected).toBe(true);
    act(() => dismiss.blur());
    act(() => void vi.advanceTimersByTime(8000));
    expect(dismiss.isConnected).toBe(false);
  });

  test('are limited to three at a time', () => {
    show({ text: 'Again.' });
    for (let i = 0; i < 4; i++) click(page.get('#show'));
    expect(page.container.querySelectorAll('[data-part=toasts] p')).toHaveLength(3);
  });
});
