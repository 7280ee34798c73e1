// @vitest-environment happy-dom
import { useState } from 'react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import type { Question } from '#/course/schema/quiz';
import { loadProtocol } from '#/protocols/load-protocol';
import { click, type Rendered, render, setInputValue } from '#/web/ui/render.fixture';
import { QuestionPanel } from './QuestionPanel';
import type { SavedResponses } from './question-panel-props';

const { scenario, quiz } = neitherLesson;
const lesson = { slug: 'neither', scenario, module: await loadProtocol(scenario.protocol) };

let page: Rendered;
let saved: SavedResponses;

const setReducedMotion = (matches: boolean) =>
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches }));

beforeEach(() => {
  setReducedMotion(true);
  page = render(null);
});
afterEach(() => {
  page.unmount();
  vi.unstubAllGlobals();
  delete document.documentElement.dataset.shuffleSeed;
});

/** Mounts a new panel, as a reload does. */
function open(id: string, initial: SavedResponses = { responses: [], hints: 0 }): void {
  const question = quiz.find((other) => other.id === id) as Question;
  function Host() {
    const [state, setState] = useState(initial);
    saved = state;
    return (
      <QuestionPanel
        question={question}
        lesson={lesson}
        saved={state}
        onChange={setState}
        renderNext={(variant) => `The end, ${variant}`}
      />
    );
  }
  page.rerender(<Host />);
}

const getPart = (name: string) => page.get(`[data-part=${name}]`);
const getText = (name: string) => getPart(name).textContent.trim();
const getTone = () => getPart('panel').dataset.tone;
const choose = (id: string) => click(page.get(`[data-option=${id}]`));
const listOptions = (filter = '') =>
  [...page.container.querySelectorAll<HTMLElement>(`[data-option]${filter}`)].map(
    ({ dataset }) => dataset.option,
  );

describe('a prediction', () => {
  it('waits before the deciding event, and holds the verdict back until the run ends', () => {
    setReducedMotion(false);
    open('slow-request');
    expect(getText('stage')).toContain('$0 charged');
    choose('one');
    expect(saved.responses).toEqual(['one']);
    expect(getTone()).toBeUndefined();
    expect(getText('feedback')).toBe('');
    expect(listOptions('[data-state=chosen]')).toEqual(['one']);
    expect(listOptions('[data-state=right]')).toEqual([]);
    click(getPart('go-on'));
    expect(getText('stage')).toContain('$10 charged');
    expect(getTone()).toBe('success');
    expect(listOptions('[data-state=right]')).toEqual(['one']);
    expect(getText('panel')).toContain('The end');
  });

  it('shows when a miss would be right, and then asks the twin', () => {
    open('slow-request');
    choose('zero');
    expect(getTone()).toBe('failure');
    expect(getText('feedback')).toMatch(/^Not quite.*Answer: Once/);
    expect(listOptions('[data-state=wrong]')).toEqual(['zero']);
    expect(getText('panel')).toContain('The end, plain');
    choose('one');
    expect(saved.responses).toEqual(['zero']);
    click(getPart('right-if'));
    expect(getText('feedback')).toContain('right if the network loses the request.');
    expect(getText('stage')).toContain('$0 charged');
    click(getPart('go-on'));
    expect(getText('rules')).toContain('This time: the browser retries twice.');
    choose('three');
    expect(getText('stage')).toContain('$30 charged');
    expect(getTone()).toBe('success');
  });

  it('has a timeline only once it is answered, and keeps its verdict during a replay', () => {
    setReducedMotion(false);
    open('slow-request');
    expect(page.container.querySelector('[data-part=timeline]')).toBeNull();
    choose('one');
    expect(getText('timeline')).not.toContain('arrives');
    click(getPart('go-on'));
    expect(getText('timeline')).toContain('arrives');
    click(page.get('[aria-label="Play again"]'));
    expect(getText('stage')).toContain('$0 charged');
    expect(getTone()).toBe('success');
  });

  it('restores a result without playing its run', () => {
    setReducedMotion(false);
    open('slow-request', { responses: ['zero'], hints: 0 });
    expect(getTone()).toBe('failure');
    expect(getText('stage')).toContain('$10 charged');
  });
});

it('strikes only the missed option of a transfer question, and gives a hint', () => {
  open('refund-handler');
  choose('longer');
  choose('longer');
  expect(saved.responses).toEqual(['longer']);
  expect(listOptions('[aria-disabled=true]')).toEqual(['longer']);
  expect(getText('feedback')).toMatch(/^Not quite\. Fewer slow refunds.*Hint: /);
  expect(listOptions('[data-state=right]')).toEqual([]);
  expect(getText('panel')).toContain('The end, plain');
  choose('unknown');
  expect(getTone()).toBe('success');
  expect(getText('panel')).toContain('The end, primary');
});

it('asks one possibility at a time, and plays its run', () => {
  open('after-silence');
  choose('no');
  expect(getText('feedback')).toMatch(/^Not quite.+Answer: Yes/);
  expect(getText('panel')).not.toContain('The end');
  expect(getText('stage')).toContain('crashed');
  click(getPart('go-on'));
  expect(getText('step')).toMatch(/^Case 2 of 2/);
  expect(getText('stage')).not.toContain('crashed');
});

it('counts each hint once, and shows the last one after a reload', () => {
  open('slow-request');
  for (let i = 0; i < 3; i++) click(page.get('[data-part=toolbar] button'));
  expect(saved.hints).toBe(2);
  open('slow-request', saved);
  expect(getText('feedback')).toMatch(/^Hint: Does the service learn/);
});

it('shuffles options by the learner’s seed, and keeps a scale in order', () => {
  const listOrders = (id: string) =>
    ['a', 'b', 'c', 'a'].map((seed) => {
      document.documentElement.dataset.shuffleSeed = seed;
      open(id);
      return listOptions().join();
    });
  const orders = listOrders('refund-handler');
  expect(new Set(orders).size).toBeGreaterThan(1);
  expect(orders[3]).toBe(orders[0]);
  expect([...new Set(listOrders('slow-request'))]).toEqual(['zero,one,two']);
});

it('offers a twin only the first hint, since the others are about the original’s run', () => {
  const readHints = () => [getText('feedback'), saved.hints];
  open('slow-request');
  click(page.get('[data-part=toolbar] button'));
  const first = readHints();
  choose('zero');
  click(getPart('go-on'));
  expect(getText('feedback')).not.toContain('Hint');
  for (let i = 0; i < 2; i++) page.container.querySelectorAll('[data-part=toolbar] button').forEach(click);
  expect(readHints()).toEqual(first);
});

describe('a breaking point', () => {
  function commit(value: number): void {
    open('slow-link');
    setInputValue(page.get<HTMLInputElement>('input[type=range]'), String(value), 'input', 'change');
    click(getPart('commit'));
  }

  it.each([
    [160, 'failure'],
    [180, 'success'],
    [200, 'failure'],
  ])('judges %i ms as a %s, if it holds at 160 ms and breaks at 180 ms', (value, tone) => {
    commit(value);
    expect(getText('panel')).toMatch(/Holds at 160.ms.*Breaks at 180.ms/);
    expect(getTone()).toBe(tone);
    open('slow-link', saved);
    expect(getTone()).toBe(tone);
  });

  it('keeps the point of an answer that was formerly right, without calling it right', () => {
    open('slow-link', { responses: ['160'], hints: 0 });
    expect(getTone()).toBeUndefined();
    expect(getText('feedback')).toMatch(/^You keep your point. You said 160.ms/);
  });
});
