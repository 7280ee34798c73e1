// @vitest-environment happy-dom
/** What a screen reader gets from a puzzle. */
import { beforeEach, expect, test } from 'vitest';
import { loadCoursePuzzle } from '#/course/puzzles/course-puzzles.fixture';
import { listenToAnnouncer } from '#/web/ui/announcer.fixture';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { clickButtons } from '#/web/ui/render.fixture';
import { open, page, stepTo } from './puzzle-panel.fixture';

const bank = await loadCoursePuzzle('cap', 'rob-the-bank');
const dilemma = await loadCoursePuzzle('neither', 'exactly-once');
const payTwice = await loadCoursePuzzle('neither', 'pay-twice');

let hear: () => string;
beforeEach(() => {
  stubBrowser();
  hear = listenToAnnouncer();
});

test('says nothing of a saved result', () => {
  open(bank, { moves: ['cut A B'] });
  expect(hear()).toBe('');
});

test('says a win as one message, with the harder goal, and leaves its text readable', () => {
  open(bank);
  clickButtons('Partition', 'Cut off B');
  expect(hear()).toMatch(/^You win\. \$120 paid out of \$100\. .+ Harder goal button\.$/);
  expect(page.get('[data-part=headline]').closest('[aria-hidden]')).toBeNull();
});

test('announces an option that was held back, once', () => {
  open(dilemma);
  clickButtons('Hint');
  expect(hear()).toMatch(/^Hint: .+ Another option: It can’t be done\.$/);
  clickButtons('Ask again');
  expect(hear()).not.toContain('Another option');
});

test.each([
  ['Partition', bank, '[data-target]'],
  ['Drop', payTwice, '[data-move^=drop]'],
])('after %s, the next Tab reaches a target', (tool, loaded, target) => {
  open(loaded);
  clickButtons(tool);
  expect(document.activeElement?.nextElementSibling?.matches(target)).toBe(true);
});

test('the playhead says what happens at its time', () => {
  open(bank, { moves: ['cut A B'] });
  const read = () => page.get('[aria-label=Playhead]').getAttribute('aria-valuetext');
  stepTo('Playhead', '20 ms', -1);
  expect(read()).toMatch(/^20\sms: .*the withdrawal “\$60\?” from Alice to A is on its way$/);
  stepTo('Playhead', '0 ms', -1);
  expect(read()).toContain('A–B cut');
});

test('the stage is described while a playhead without lanes moves', () => {
  open(bank, { moves: ['cut A B'] }, { hasSlimTimeline: true });
  page.get('[aria-label=Playhead]').focus();
  stepTo('Playhead', '20 ms', -1);
  expect(hear()).toContain('On the way: withdrawal');
});
