// @vitest-environment happy-dom
import { useState } from 'react';
import { afterEach, expect, it } from 'vitest';
import { clocksQuestion, noOrderQuestion, pointsQuestion } from '#/course/grading/skills.fixture';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import type { Question } from '#/course/schema/quiz';
import { loadProtocol } from '#/protocols/load-protocol';
import { click, clickButtons, findButton, press, type Rendered, render } from '#/web/ui/render.fixture';
import { QuestionPanel } from '../QuestionPanel';
import type { SavedResponses } from '../question-panel-props';

const { scenario } = neitherLesson;
const lesson = { slug: 'neither', scenario, module: await loadProtocol(scenario.protocol) };

let page: Rendered;
afterEach(() => page.unmount());

function open(question: Question, initial: SavedResponses = { responses: [], hints: 0 }): void {
  function Host() {
    const [saved, setSaved] = useState(initial);
    return (
      <QuestionPanel
        question={question}
        lesson={lesson}
        saved={saved}
        onChange={setSaved}
        renderNext={() => 'Onwards'}
      />
    );
  }
  page = render(<Host />);
}

const getOption = (id: string) => document.querySelector(`[data-option="${id}"]`) as HTMLElement;
const getText = (selector = '[data-part=feedback]') => document.querySelector(selector)?.textContent;

it('places a point for each accepted bar, and then leads on', () => {
  open(pointsQuestion);
  expect(getText('body')).toContain('Each choice counts as an answer.');
  click(getOption('2'));
  expect(getText('body')).not.toContain('Each choice');
  expect(getText()).toMatch(/Not quite\. +C read 2/);
  expect(getOption('2').getAttribute('aria-label')).toBe('C’s read of 2, from time 20 to 50 (wrong)');
  expect(getText('body')).toContain('Onwards');
  for (const id of ['1', '2', '0', '3']) click(getOption(id));
  expect(document.querySelectorAll('[data-part="history"] circle')).toHaveLength(4);
  expect(getText()).toContain('is linearizable');
  expect(getText('body')).toContain('Onwards');
});

it('restores a hint, and finishes with "No order works"', () => {
  open(noOrderQuestion, { responses: [], hints: 2 });
  expect(getText()).toContain('Look right.');
  click(getOption('none'));
  expect(getText()).toContain('isn’t linearizable');
});

it('resumes at the saved event, and shows its timestamp only once it is chosen', () => {
  open(clocksQuestion, { responses: ['r:11,2'], hints: 0 });
  expect(getText('[aria-current]')).toContain('At s,');
  expect(getText('[data-part="space-time"]')).not.toContain('11 + 3');
  clickButtons('5', 'Undo the last number', '11', '+ 3');
  expect(getText('[data-part="space-time"]')).toContain('11 + 3');
  expect(getText('[data-part=step]')).toContain('At t,');
});

it('takes typed digits, and shows a step after two misses without calling it right', () => {
  open({ ...clocksQuestion, clock: 'vector' });
  getOption('0').focus();
  for (const key of ['4', 'Backspace', '2', '0']) press(key);
  expect(getText()).toContain('count this event? You answered A2.');
  expect(findButton('Show me')).toBeUndefined();
  clickButtons('A5', 'B1');
  expect(getText()).toContain('A5 B1, which is wrong in A.');
  clickButtons('A1', 'Show me');
  expect(getText()).toContain('r gets A2 B1');
  expect(getText()).not.toContain('Right');
  expect(getText('[data-part=draft]')).toBe('A?B?');
});

it('hides a given timestamp while it would give away an asked one', () => {
  open({ ...clocksQuestion, prefilled: ['p', 'q', 's'] });
  expect(getText('body')).not.toContain('11 + 3');
  clickButtons('11', '+ 2');
  expect(getText('[data-part="space-time"]')).toContain('11 + 3');
});

it('drops a hint at the next answer, and doesn’t call a point right before the order is complete', () => {
  open(pointsQuestion, { responses: [], hints: 1 });
  click(getOption('1'));
  expect(getText()).not.toMatch(/Hint|Right|Not quite/);
});
