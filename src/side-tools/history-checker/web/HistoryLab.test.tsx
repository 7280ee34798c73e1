// @vitest-environment happy-dom
import { act } from 'react';
import { renderToString } from 'react-dom/server';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { modelNames } from '#/engine/checkers';
import { DRAWING_KEY } from '#/web/progress/drawings';
import { press, render } from '#/web/ui/render.fixture';
import { STORAGE_WARNINGS } from './editor/draft-store';
import { HistoryLab } from './HistoryLab';

let page: HTMLElement;

beforeEach(() => {
  vi.useFakeTimers();
  // After the page is unmounted, which saves its draft.
  onTestFinished(() => {
    vi.restoreAllMocks();
    localStorage.clear();
    vi.useRealTimers();
  });
});

function renderLab(): void {
  page = render(<HistoryLab hash="" />).container;
}
const getBars = () => [...page.querySelectorAll<HTMLElement>('[data-operation]')];
const getBarLabels = () => getBars().map((bar) => bar.getAttribute('aria-label'));
const findButton = (label: string): HTMLElement => {
  const found = [...page.querySelectorAll<HTMLElement>('button')].find(
    (button) => button.textContent === label,
  );
  if (!found) throw new Error(`No button is called ${label}.`);
  return found;
};
const getVerdict = (model: string) =>
  page.querySelector(`[data-model="${model}"]`)?.getAttribute('data-verdict');

describe('HistoryLab', () => {
  it('renders all verdicts on the server, without inline styles', () => {
    const html = renderToString(<HistoryLab hash="" />);
    expect(html).not.toContain('style=');
    for (const model of modelNames) expect(html).toContain(`data-model="${model}" data-verdict=`);
    expect(html).not.toContain('data-verdict="none"');
    expect(html).toContain('C2: read, which gave 1, from 14 to 17, blamed');
  });

  it('has one tab stop among the operations, and moves between them with arrow keys', () => {
    renderLab();
    const getTabStops = () => getBars().filter((bar) => bar.tabIndex === 0);
    expect(getTabStops()).toHaveLength(1);
    act(() => getTabStops()[0]?.focus());
    press('End');
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^C2: read, which gave 1, from 14/);
    expect(getTabStops()).toEqual([document.activeElement]);
    press('ArrowDown');
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^C3/);
  });

  it('cancels a keyboard move on Escape and commits it on Enter', () => {
    renderLab();
    act(() => getBars()[0]?.focus());
    press('Enter');
    press('ArrowRight');
    press('Escape');
    expect(getBarLabels()[0]).toMatch(/^C1: write 1, from 1 to 4/);
    press('Enter');
    press('ArrowRight');
    press('Enter');
    expect(getBarLabels()).toContainEqual(expect.stringMatching(/^C1: write 1, from 2 to 5/));
    act(() => findButton('Undo').click());
    expect(getBarLabels()[0]).toMatch(/^C1: write 1, from 1 to 4/);
  });

  it('does not handle other keys', () => {
    renderLab();
    act(() => getBars()[0]?.focus());
    const event = new KeyboardEvent('keydown', { key: 'Tab', bubbles: true, cancelable: true });
    act(() => void document.activeElement?.dispatchEvent(event));
    expect(event.defaultPrevented).toBe(false);
  });

  it('checks the history again after an edit', async () => {
    renderLab();
    expect(getVerdict('linearizable')).toBe('violated');
    const staleRead = getBars().find((bar) => /from 14/.test(bar.getAttribute('aria-label') ?? ''));
    act(() => staleRead?.focus());
    press('Delete');
    await expect
      .poll(async () => {
        await act(() => vi.advanceTimersByTimeAsync(1_000));
        return page.querySelector('[data-mode=done]');
      })
      .not.toBeNull();
    expect(getVerdict('linearizable')).toBe('ok');
    expect(page.textContent).toContain('Strongest models satisfied: linearizable.');
  });

  it('opens a dropped UTF-16 file, and shows its warning beside the verdict', async () => {
    renderLab();
    const text = '{:process 0 :type :invoke :f :read}\n{:process 0 :type :fail :f :read :error :not-found}';
    const file = new File([new Uint8Array(Buffer.from(`\ufeff${text}`, 'utf16le'))], 'history.edn');
    await act(async () => {
      dispatchEvent(Object.assign(new Event('drop'), { dataTransfer: { files: [file] } }));
      await vi.dynamicImportSettled();
    });
    await expect
      .poll(async () => {
        await act(() => vi.advanceTimersByTimeAsync(1_000));
        return page.querySelector('[data-part=reason] [data-verdict=ok] + p')?.textContent ?? '';
      })
      .toContain('1 operation failed because the key did not exist');
  });

  it('saves edits, and warns if storage is full', () => {
    renderLab();
    act(() => findButton('Add operation').click());
    act(() => vi.advanceTimersByTime(1_000));
    expect(localStorage.getItem(DRAWING_KEY)).toContain('"drawn"');
    const throwQuotaError = () => {
      throw Object.assign(new Error('full'), { name: 'QuotaExceededError' });
    };
    vi.spyOn(window, 'localStorage', 'get').mockReturnValue({
      ...localStorage,
      getItem: () => null,
      setItem: throwQuotaError,
    });
    act(() => findButton('Add process').click());
    act(() => vi.advanceTimersByTime(1_000));
    expect(page.textContent).toContain(STORAGE_WARNINGS.full);
  });

  it('lists all operations in a table, and marks those that cause the violation', () => {
    renderLab();
    const rows = [...page.querySelectorAll('tbody tr')].map((row) => row.textContent);
    expect(rows).toHaveLength(5);
    expect(rows[4]).toContain('blamed');
  });
});
