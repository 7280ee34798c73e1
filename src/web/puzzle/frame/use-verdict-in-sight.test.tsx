// @vitest-environment happy-dom
import { useRef } from 'react';
import { expect, test, vi } from 'vitest';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { click, render } from '#/web/ui/render.fixture';
import { useVerdictInSight } from './use-verdict-in-sight';

function Panel({ verdict }: { verdict?: string }) {
  const ref = useRef<HTMLDivElement>(null);
  useVerdictInSight(ref, verdict);
  return (
    <div ref={ref}>
      <p data-part="headline">{verdict}</p>
    </div>
  );
}

test.each<[string, () => void, number]>([
  ['scrolls to a verdict above a low window', () => {}, 1],
  ['stays in a high window', () => vi.stubGlobal('matchMedia', () => ({ matches: false })), 0],
  ['stays under a held pointer', () => dispatchEvent(new Event('pointerdown')), 0],
  ['stays once the learner has scrolled on', () => vi.stubGlobal('scrollY', 900), 0],
])('the page %s', (_, change, scrollCount) => {
  stubBrowser();
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, -50, 360, 20));
  const page = render(<Panel />);
  const scroll = vi.spyOn(page.get('p'), 'scrollIntoView');
  click(page.get('p'));
  change();
  page.rerender(<Panel verdict="You win" />);
  expect(scroll).toHaveBeenCalledTimes(scrollCount);
});
