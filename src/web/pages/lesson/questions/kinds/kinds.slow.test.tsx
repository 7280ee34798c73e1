// @vitest-environment happy-dom
/**
 * Tests the history and partition questions through both their form controls and their diagrams, and the lazy
 * loading of question components.
 */

import { act } from 'react';
import { createRoot, hydrateRoot, type Root } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { quiz } from '#/course/schema/quiz';
import { scenario } from '#/engine/scenario/schema/scenario';
import registerData from '#/protocols/register/scenarios/register';
import { parseProgress } from '#/web/progress/parse-progress';
import { getProgressStore } from '#/web/progress/use-progress';
import { prepareLesson } from '../../prepare-lesson';
import { QuestionSamples } from '../QuestionSamples';
import { createLazyComponent } from './load-components';
import { findColumnPastNeighbor } from './PointSlider';
import { createSampleLesson, sampleQuestions } from './sample-questions';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;
const registerScenario = scenario.parse(registerData);
const prepared = await prepareLesson(createSampleLesson(registerScenario));

let root: Root | undefined;
let page: HTMLElement;

beforeEach(() => {
  getProgressStore().reset();
  vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener() {}, removeEventListener() {} }));
  page = document.createElement('div');
  document.body.append(page);
});
afterEach(() => {
  act(() => root?.unmount());
  root = undefined;
  page.remove();
  vi.unstubAllGlobals();
});

function render(): void {
  root = createRoot(page);
  act(() => root?.render(<QuestionSamples lesson={prepared} />));
}

const getQuestion = (id: string) => page.querySelector(`[data-question=${id}]`) as HTMLElement;
const press = (name: string | RegExp, within: HTMLElement) => {
  const found = [...within.querySelectorAll('button')].find((element) => {
    const accessibleName = element.getAttribute('aria-label') ?? element.textContent ?? '';
    return typeof name === 'string' ? accessibleName === name : name.test(accessibleName);
  });
  if (!found) throw new Error(`There is no button called ${name}.`);
  act(() => found.click());
};
const choose = (text: string | RegExp, within: HTMLElement) => {
  const label = [...within.querySelectorAll('label')].find((element) => element.textContent?.match(text));
  if (!label) throw new Error(`Nothing to choose is called ${text}.`);
  act(() => label.click());
};
const getBar = (within: HTMLElement, operationNumber: number) =>
  within.querySelector(`[data-operation="${operationNumber}"]`) as SVGGElement;
const click = (element: Element | null | undefined) =>
  act(() => void element?.dispatchEvent(new MouseEvent('click', { bubbles: true })));
const getStatus = (card: HTMLElement) =>
  [...card.querySelectorAll('[role=status]')].map((element) => element.textContent).join(' ');
const getSavedAnswers = () => getProgressStore().getLesson('gallery').answers;
const movePoint = (card: HTMLElement, operationNumber: number, to: number) =>
  act(() => {
    const input = [...card.querySelectorAll<HTMLInputElement>('input[type=range]')].find((element) =>
      card.querySelector(`label[for="${element.id}"]`)?.textContent?.startsWith(`${operationNumber},`),
    );
    const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set;
    setValue?.call(input, String(to));
    input?.dispatchEvent(new Event('input', { bubbles: true }));
    input?.dispatchEvent(new Event('change', { bubbles: true }));
  });

describe('sample questions', () => {
  it('match the schema and have one lazy module per kind', () => {
    expect(quiz.safeParse(sampleQuestions).success).toBe(true);
    expect(Object.keys(prepared.questionComponents).sort()).toEqual([
      'fill-clocks',
      'linearization-points',
      'place-partition',
      'strongest-model',
      'tune',
    ]);
  });

  it('render on the server without inline styles and hydrate cleanly', () => {
    const html = renderToString(<QuestionSamples lesson={prepared} />);
    expect(html).not.toMatch(/ style=/);
    expect(html).toContain('Which is the strongest model');
    page.innerHTML = html;
    const onRecoverableError = vi.fn();
    act(() => {
      root = hydrateRoot(page, <QuestionSamples lesson={prepared} />, { onRecoverableError });
    });
    expect(onRecoverableError).not.toHaveBeenCalled();
  });
});

describe('StrongestModel', () => {
  const submitAnswer = (model: RegExp) => {
    render();
    const card = getQuestion('strongest');
    choose(model, card);
    press('Certain', card);
    return card;
  };

  it('marks the offending operation if the answer is too strong', () => {
    const card = submitAnswer(/^Linearizable/);
    expect(card.dataset.state).toBe('wrong');
    expect(card.textContent).toMatch(
      /Not quite\.You chose: linearizable\. .*This run breaks the promise that you chose\./i,
    );
    expect(card.textContent).toContain('had B’s read begun before');
    expect(getBar(card, 2).dataset.look).toBe('blamed');
    expect(card.textContent).toContain('An order that explains it');
  });

  it('shows the stronger model and its witness if the answer is too weak', () => {
    const card = submitAnswer(/^PRAM/);
    expect(card.dataset.state).toBe('wrong');
    expect(card.textContent).toMatch(/satisfies PRAM, but also sequential, which is stronger/);
    expect([...card.querySelectorAll('ol li')].map((li) => li.textContent)).toEqual([
      'read → 0 by B (2)',
      'write 1 by A (1)',
    ]);
  });

  it('explains why the next stronger model fails if the answer is correct', () => {
    const card = submitAnswer(/^Sequential/);
    expect(card.dataset.state).toBe('right');
    expect(card.textContent).toContain('Not linearizable.');
    expect(card.querySelector('[data-look=blamed]')).toBeNull();
  });

  it('rejects “None of these” if a model is satisfied', () => {
    const card = submitAnswer(/^None of these/);
    expect(card.textContent).toContain('It satisfies sequential.');
  });
});

describe('LinearizationPoints', () => {
  it('rejects coinciding points and reports the first contradicted result', () => {
    render();
    const card = getQuestion('points');
    press('Certain', card);
    expect(getStatus(card)).toContain('Move a point, or say that there is no such placement');
    movePoint(card, 1, 100);
    movePoint(card, 2, 100);
    press('Certain', card);
    expect(card.dataset.state).not.toBe('wrong');
    expect(getStatus(card)).toMatch(/take effect at the same moment/);
    movePoint(card, 1, 20);
    movePoint(card, 2, 30);
    choose(/It never took effect/, card);
    press('Certain', card);
    expect(card.dataset.state).toBe('wrong');
    expect(card.textContent).toContain(
      'With your points, operation 4, the read by C, would have returned 2, but it returned 1.',
    );
    expect(card.textContent).toContain('the write of 2 is the last word');
    expect(card.textContent).toContain('Show a placement that works');
  });

  it('accepts any placement consistent with the results', () => {
    render();
    const card = getQuestion('points');
    choose(/It never took effect/, card);
    movePoint(card, 2, 30);
    movePoint(card, 1, 130);
    press('Certain', card);
    expect(card.dataset.state).toBe('right');
    expect(card.textContent).toContain('One after the other: write 2, read → 2, write 1, read → 1.');
  });

  it('accepts “no such placement” only if it is true, and otherwise shows one', () => {
    render();
    const [unsolvable, solvable] = [getQuestion('nowhere'), getQuestion('points')];
    choose(/There is no such placement/, unsolvable);
    press('Certain', unsolvable);
    expect(unsolvable.dataset.state).toBe('right');
    choose(/There is no such placement/, solvable);
    press('Certain', solvable);
    expect(solvable.dataset.state).toBe('wrong');
    expect(solvable.textContent).toContain('Not quite.There is a placement.');
    expect(solvable.querySelectorAll('[data-point]').length).toBeGreaterThanOrEqual(4);
  });

  it('moves a point past its neighbour, but not beyond its interval', () => {
    const slot = { number: 1, first: 0, last: 50, isOptional: false };
    expect(findColumnPastNeighbor(slot, { 1: 10, 2: 20, 3: 21 }, 1)).toBe(22);
    expect(findColumnPastNeighbor(slot, { 1: 10, 2: 50 }, 1)).toBeNull();
    expect(findColumnPastNeighbor(slot, { 1: 10, 2: 20 }, -1)).toBeNull();
  });
});

describe('PlacePartition', () => {
  it('grades the partition and opens its run', () => {
    render();
    const card = getQuestion('partition');
    press('Certain', card);
    expect(getStatus(card)).toMatch(/All nodes are on one side/);
    click(card.querySelector('[data-node=bob]'));
    expect(card.querySelector('[data-node=B]')?.getAttribute('data-side')).toBe('2');
    expect(getStatus(card)).toContain('B and Bob are on side 2.');
    press('Certain', card);
    expect(card.dataset.state).toBe('right');
    expect(card.textContent).toContain('You cut: A, Alice, C from B, Bob.');
    expect(card.querySelector('[data-part=question-run] figure')).not.toBeNull();
    expect(getSavedAnswers().partition?.[0]?.answer).toMatchObject({ kind: 'place-partition' });
  });

  it('explains a wrong partition and offers a solution', () => {
    render();
    const card = getQuestion('partition');
    click(card.querySelector('[data-node=A]'));
    press('Certain', card);
    expect(card.dataset.state).toBe('wrong');
    expect(card.textContent).toContain(
      'Not met: Alice’s write is answered. This never happened in your run.',
    );
    expect(card.textContent).toContain('C is the third vote');
    expect(card.textContent).toContain('Watch a solution');
  });
});

describe('LazyQuestion', () => {
  const singleQuestionLesson = {
    ...prepared,
    data: { ...prepared.data, quiz: prepared.data.quiz.slice(0, 1) },
  };
  const deferComponent = () => {
    const StrongestModel = prepared.questionComponents['strongest-model']?.current;
    let finishLoading = () => {};
    const loaded = new Promise<void>((resolve) => {
      finishLoading = resolve;
    });
    const lazyComponent = createLazyComponent(async () => {
      await loaded;
      if (!StrongestModel) throw new Error('StrongestModel was not loaded.');
      return StrongestModel;
    });
    return {
      finishLoading,
      lazyComponent,
      lesson: { ...singleQuestionLesson, questionComponents: { 'strongest-model': lazyComponent } },
    };
  };

  beforeEach(() => {
    // The observer never fires, so only an interaction triggers loading.
    vi.stubGlobal(
      'IntersectionObserver',
      class {
        observe() {}
        disconnect() {}
      },
    );
    page.innerHTML = renderToString(<QuestionSamples lesson={singleQuestionLesson} />);
  });

  it('replays input made before hydration, without hydration errors', async () => {
    const { finishLoading, lazyComponent, lesson } = deferComponent();
    const onRecoverableError = vi.fn();
    await act(async () => {
      root = hydrateRoot(page, <QuestionSamples lesson={lesson} />, { onRecoverableError });
    });
    const card = getQuestion('strongest');
    act(() => card.querySelectorAll('input')[1]?.click());
    press('Certain', card);
    expect(card.dataset.state).toBe('unanswered');
    await act(async () => {
      finishLoading();
      await lazyComponent.promise;
    });
    await expect
      .poll(async () => {
        await act(async () => {});
        return card.dataset.state;
      })
      .toBe('right');
    expect(getQuestion('strongest')).toBe(card);
    expect(onRecoverableError).not.toHaveBeenCalled();
  });

  it('retries loading after a failure', async () => {
    let loadCount = 0;
    const lazyComponent = createLazyComponent(() => {
      loadCount++;
      return Promise.reject(new Error('offline'));
    });
    lazyComponent.load();
    lazyComponent.load();
    expect(loadCount).toBe(1);
    await Promise.resolve();
    await Promise.resolve();
    lazyComponent.load();
    expect(loadCount).toBe(2);
  });
});

it('parses the stored answers of every lazy question kind', () => {
  const answers = [
    { kind: 'strongest-model', model: 'sequential' },
    { kind: 'linearization-points', points: { 1: 20, 12: 30 }, none: false },
    { kind: 'place-partition', sides: [['A'], ['B', 'C']] },
    { kind: 'tune', knobs: { policy: 'majority', latency: 40 } },
    { kind: 'tune', knobs: null },
    { kind: 'fill-clocks', cells: { a1: [11, null], b1: [4, 0] } },
  ];
  const parseAnswers = (rawAnswers: unknown[]) => {
    const attempts = rawAnswers.map((answer) => ({ answer, isCorrect: true, hints: 0 }));
    return parseProgress(JSON.stringify({ version: 5, lessons: { cap: { answers: { q: attempts } } } }));
  };
  expect(parseAnswers(answers)).toMatchObject({
    invalidPaths: [],
    progress: { lessons: { cap: { answers: { q: answers.map((answer) => ({ answer })) } } } },
  });
  const invalidAnswer = { kind: 'linearization-points', points: { x: 20 }, none: false };
  expect(parseAnswers([invalidAnswer])).toMatchObject({ invalidPaths: ['lessons.cap.answers.q.0'] });
});
