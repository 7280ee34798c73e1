// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { loadSandboxes } from '#/course/puzzles/course-puzzles.fixture';
import type { LoadedSandbox } from '#/course/puzzles/sandbox';
import { click, type Rendered, render } from '#/web/ui/render.fixture';
import { SandboxPanel } from './SandboxPanel';

const bank = (await loadSandboxes(['cap']))[0] as LoadedSandbox;
let page: Rendered;

beforeEach(() => {
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: false }));
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(360);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(400);
});
afterEach(() => {
  page.unmount();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

function open(winningMoves: readonly string[] | null): void {
  page = render(<SandboxPanel loaded={bank} winningMoves={winningMoves} getShareUrl={() => 'URL'} />);
}
const read = (part: string) => page.get(`[data-part=${part}]`).textContent;
const readTone = () => page.get('[data-part=panel]').getAttribute('data-tone');
function press(name: string): void {
  const buttons = [...page.container.querySelectorAll('button')];
  click(
    buttons.find((button) =>
      (button.getAttribute('aria-label') ?? button.textContent).startsWith(name),
    ) as HTMLElement,
  );
}

test.each([
  [['cut A B'], 'the attack that you won with', 'A–B cut'],
  [null, 'our attack', 'B cut off'],
  // The safe bank sends no such message.
  [['drop replicate 1 A>B'], 'Your attack doesn’t fit', 'B cut off'],
])('after the win %j, it says “%s”', (winningMoves, intro, fault) => {
  open(winningMoves);
  expect(read('feedback')).toContain(intro);
  expect(read('fault-bar')).toBe(fault);
});

test('tells apart a system that holds, one that holds at a price, and one that is broken', () => {
  open(['cut A B']);
  press('Skip');
  expect([read('headline'), readTone()]).toEqual([expect.stringMatching(/^It held \$60/), 'success']);
  press('Partition');
  press('Cut C–B');
  press('Skip');
  expect([read('headline'), readTone()]).toEqual([expect.stringMatching(/^It held, at a price/), 'price']);
  click(page.get('[role=switch]'));
  expect([read('headline'), readTone()]).toEqual([expect.stringContaining('Broken $120'), 'broken']);
});

test('offers its goals in turn, and shows a reached one as a success, although the system is broken', () => {
  const [first] = bank.sandbox.goals;
  const play = { moves: first?.solution ?? [], hints: 0, best: null };
  const save = vi.fn();
  page = render(
    <SandboxPanel
      loaded={bank}
      winningMoves={null}
      goalPlay={{ plays: [play], save }}
      getShareUrl={() => 'URL'}
    />,
  );
  expect(read('rules')).toContain(bank.sandbox.rules);
  press('Harder goal');
  expect(read('rules')).toContain(first?.text);
  expect([read('headline'), readTone()]).toEqual([expect.stringContaining('Goal reached'), 'success']);
  expect(save).toHaveBeenCalledWith(0, { ...play, best: play.moves });
  press('Next goal');
  expect(read('rules')).toContain(bank.sandbox.goals[1]?.text);
  expect(page.container.querySelector('[data-part=fault-bar]')).toBeNull();
});

test('saves no goal for its shown solution', () => {
  const save = vi.fn();
  page = render(
    <SandboxPanel
      loaded={bank}
      winningMoves={null}
      goalPlay={{ plays: [], save }}
      getShareUrl={() => 'URL'}
    />,
  );
  for (const name of ['Harder goal', 'Show me', 'Skip']) press(name);
  expect(read('headline')).toContain('A solution');
  expect(save).not.toHaveBeenCalled();
});

test('offers the attack of a fix that is off while the run holds, and judges it once it has played', () => {
  open(null);
  press('Skip');
  expect(read('feedback')).not.toContain('Watch it');
  click(page.container.querySelectorAll('[role=switch]')[1] as HTMLElement);
  press('Watch it');
  expect(readTone()).toBeNull();
  press('Skip');
  expect(readTone()).toBe('broken');
  expect(read('feedback')).not.toContain('Watch it');
});
