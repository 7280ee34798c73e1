// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { loadSandboxes } from '#/course/puzzles/course-puzzles.fixture';
import type { LoadedSandbox } from '#/course/puzzles/sandbox';
import { click, type Rendered, render } from '#/web/ui/render.fixture';
import { SandboxPanel } from './SandboxPanel';

const bank = (await loadSandboxes(['cap']))[0] as LoadedSandbox;
const shop = (await loadSandboxes(['bulkheads']))[0] as LoadedSandbox;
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
  [['cut A B'], 'You used this attack', 'A–B cut'],
  [null, 'is an example attack', 'B cut off'],
  // The safe bank sends no such message.
  [['drop replicate 1 A>B'], 'Your attack doesn’t fit', 'B cut off'],
])('after the win %j, it says “%s”', (winningMoves, intro, fault) => {
  open(winningMoves);
  expect(read('feedback')).toContain(intro);
  expect(read('fault-bar')).toBe(fault);
  press('Skip');
  expect(read('feedback')).toContain(intro);
});

const readBand = () => [
  read('headline'),
  ...[...page.container.querySelectorAll('[data-part=promises] li')].map((item) => item.textContent),
];

test('judges the promises once the run has played, and a switch moves the cross', () => {
  open(null);
  expect(readBand()).toEqual(['Sandbox', 'At most $100 is paid?', 'Both get a yes or no?']);
  press('Skip');
  expect(readBand()).toEqual(['Not broken', 'Kept: At most $100 is paid', 'Failed: Cost: Bob got an error']);
  click(page.get('[role=switch]'));
  expect(readBand()).toEqual([
    'You broke it',
    'Failed: The bank paid $120, but had only $100',
    'Kept: Both get a yes or no',
  ]);
  expect(read('rules')).toBe(bank.sandbox.rules);
});

test('offers neither a goal nor help if it has no harder goal', () => {
  open(null);
  press('Skip');
  expect(page.container.textContent).not.toMatch(/Harder goal|Hint|Show me/);
});

function openShop(moves: readonly string[]) {
  const play = { moves, hints: 0, best: null };
  const save = vi.fn();
  page = render(
    <SandboxPanel
      loaded={shop}
      winningMoves={null}
      initialFreePlay={play}
      goalPlay={{ play, save }}
      getShareUrl={() => 'URL'}
    />,
  );
  return save;
}

test('shows no promises for a run in which nobody asks', () => {
  openShop(['crash customers']);
  expect(readBand()).toEqual(['Doesn’t count']);
  expect(read('goal')).toContain(shop.sandbox.vacuous?.text);
});

test('saves a reached goal only while that goal is open', () => {
  const { solution, text } = shop.sandbox.harderGoal ?? expect.unreachable();
  const save = openShop(solution);
  expect(read('headline')).toBe('Not broken');
  expect(save).not.toHaveBeenCalled();
  press('Harder goal');
  expect([read('headline'), read('rules')]).toEqual(['Goal reached', text]);
  expect(save).toHaveBeenCalledWith({ moves: solution, hints: 0, best: solution });
});

test('saves no goal for its shown solution', () => {
  const save = openShop([]);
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

test('Reset clears the faults, and leaves the switches as they are', () => {
  open(null);
  click(page.get('[role=switch]'));
  press('Reset');
  expect(page.container.querySelector('[data-part=fault-bar]')).toBeNull();
  expect(
    [...page.container.querySelectorAll('[role=switch]')].map((input) =>
      input.matches(':checked, [aria-checked=true]'),
    ),
  ).toEqual([false, true]);
});
