// @vitest-environment happy-dom
/** Tests the page of a lesson without layout: what is rendered, stored, announced and focused. */

import { act, type ReactNode } from 'react';
import { createRoot, hydrateRoot, type Root } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { getProgressStore } from '#/web/progress/use-progress';
import { loadAnswerKey } from './AnswerKey';
import { LessonProvider } from './LessonContext';
import { mdxComponents } from './mdx-components';
import { prepareLesson } from './prepare-lesson';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;
const prepared = await prepareLesson(neitherLesson);
const { Opening, Quiz, Recap } = mdxComponents;

let root: Root;
let page: HTMLElement;

const Page = ({ children }: { children: ReactNode }) => (
  <LessonProvider lesson={prepared} slug="neither">
    {children}
  </LessonProvider>
);

async function render(...components: ReactNode[]): Promise<void> {
  page = document.createElement('div');
  document.body.append(page);
  root = createRoot(page);
  await act(async () => root.render(<Page>{components}</Page>));
}

const queryAll = (selector: string) => [...page.querySelectorAll<HTMLElement>(selector)];
const getButton = (name: string | RegExp, within: ParentNode = page) => {
  const matches = [...within.querySelectorAll('button')].filter((element) => {
    const accessibleName = element.getAttribute('aria-label') ?? element.textContent ?? '';
    return typeof name === 'string' ? accessibleName === name : name.test(accessibleName);
  });
  const [first] = matches;
  if (!first) throw new Error(`There is no button called ${name}.`);
  return first;
};
const press = (name: string | RegExp, within?: ParentNode) => act(() => getButton(name, within).click());
const getProgress = () => getProgressStore().getLesson('neither');
const getPart = (name: string) => page.querySelector(`[data-part=${name}]`) as HTMLElement;

/** Tells every observed element that it is in the window. */
let scrollThroughPage: () => void;

beforeEach(() => {
  const callbacks: ((entries: object[]) => void)[] = [];
  vi.stubGlobal(
    'IntersectionObserver',
    class {
      constructor(callback: (entries: object[]) => void) {
        callbacks.push(callback);
      }
      observe() {}
      disconnect() {}
    },
  );
  scrollThroughPage = () =>
    act(() => {
      for (const callback of [...callbacks]) callback([{ isIntersecting: true }]);
    });
  getProgressStore().reset();
  vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener() {}, removeEventListener() {} }));
});
afterEach(() => {
  act(() => root.unmount());
  page.remove();
  vi.unstubAllGlobals();
});

describe('lesson page', () => {
  const components = (
    <>
      <Opening puzzle="pay-in-silence">Cut it.</Opening>
      <Quiz />
      <Recap>The fix.</Recap>
    </>
  );

  it('renders on the server without inline styles or saved progress, and hydrates', async () => {
    getProgressStore().update('neither', (lesson) => ({
      ...lesson,
      isDone: true,
    }));
    const html = renderToString(<Page>{components}</Page>);
    expect(html).not.toMatch(/ style=/);
    expect(html).toContain('The fix.');
    expect(html).toContain('although she has paid');
    page = document.createElement('div');
    page.innerHTML = html;
    document.body.append(page);
    const onRecoverableError = vi.fn();
    act(() => {
      root = hydrateRoot(page, <Page>{components}</Page>, { onRecoverableError });
    });
    await act(() => getProgressStore().ready);
    expect(onRecoverableError).not.toHaveBeenCalled();
  });
});

describe('puzzles', () => {
  const ids = prepared.puzzles.map(({ puzzle }) => puzzle.id);
  const solve = (id = '') =>
    act(() =>
      getProgressStore().savePlay(
        id,
        { moves: ['wait'], hints: 0, best: ['wait'] },
        { isWin: () => true, isUnaided: () => true },
      ),
    );

  function finishQuiz(): void {
    const finished = { mark: 'revisit', aidedOn: null } as const;
    getProgressStore().update('neither', (before) => ({
      ...before,
      credits: Object.fromEntries(neitherLesson.quiz.map(({ id }) => [id, finished])),
    }));
  }

  it('finishes the lesson at the win of its last puzzle', async () => {
    finishQuiz();
    for (const id of ids.slice(1)) solve(id);
    await render(<Quiz key="quiz" />);
    expect(getProgress().isDone).toBe(false);
    solve(ids[0]);
    expect(getProgress()).toMatchObject({ isDone: true });
  });

  it('finishes a lesson whose last puzzle was solved on another page', async () => {
    finishQuiz();
    for (const id of ids) solve(id);
    await render();
    expect(getProgress().isDone).toBe(true);
  });

  it('prints the solutions in the answer key', async () => {
    await render(<div key="key">{await loadAnswerKey('neither')}</div>);
    expect(getPart('answer-key').textContent).toMatch(
      /Puzzle: .*Dropped: the receipt.*Puzzle: .*\(1\) Deliver .*\(2\) Wait\..*Puzzle: .*No design holds\..*Question 1: A slow requestOnce\. A timeout/,
    );
  });
});

describe('Quiz', () => {
  const getStepId = () => page.querySelector<HTMLElement>('[data-step]')?.dataset.step;
  const choose = (id: string) => act(() => queryAll(`[data-option=${id}]`)[0]?.click());

  async function openQuiz(): Promise<void> {
    await render(<Quiz key="quiz" />, <Recap key="recap">The fix.</Recap>);
    scrollThroughPage();
    await act(() => vi.dynamicImportSettled());
  }

  it('skips steps, saves a question that was finished with help, and leads on', async () => {
    await openQuiz();
    press('Skip this step');
    expect(getStepId()).toBe('refund-handler');
    press('Hint');
    choose('longer');
    choose('unknown');
    expect(getProgress()).toMatchObject({
      questions: { 'refund-handler': { responses: ['longer', 'unknown'], hints: 1, isFinished: true } },
      firstAnswers: { 'refund-handler': { isCorrect: false, hints: 1 } },
    });
    expect(getPart('feedback').querySelector('a')?.hash).toBe('#only-some-errors-prove-that-a-call-failed');
    press('Next question');
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^Step 3 of 3/);
  });

  it('marks a question after any miss, and leads back to it from the recap', async () => {
    await openQuiz();
    press(/^Step 1/);
    choose('zero');
    press(/^Step 2/);
    choose('longer');
    choose('unknown');
    press(/^Step 1/);
    press('Try a similar case');
    choose('zero');
    press('Recap');
    expect(getButton(/^Step 1/).getAttribute('aria-label')).toMatch(/, to revisit$/);
    expect(getButton(/^Step 2/).getAttribute('aria-label')).toMatch(/, to revisit$/);
    expect(document.activeElement).toBe(getPart('recap'));
    press('2 steps to revisit another day');
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^Step 1/);
  });

  it('shows a step’s mark only once its run has ended', async () => {
    // With reduced motion, the run would end at once.
    vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener() {}, removeEventListener() {} }));
    await openQuiz();
    press(/^Step 1/);
    const getSteps = () => page.querySelector('[aria-label="Quiz steps"]')?.innerHTML;
    const before = getSteps();
    choose('one');
    expect(getSteps()).toBe(before);
    press('Skip to the result');
    expect(getButton(/^Step 1/).getAttribute('aria-label')).toMatch(/, done unaided$/);
  });

  it('marks possibilities with a miss, even if the last answer is right', async () => {
    await openQuiz();
    press(/^Step 3/);
    for (const [i, id] of ['yes', 'yes', 'no'].entries()) {
      if (i > 0) press('Next case');
      choose(id);
    }
    expect(getPart('more-practice').textContent).toContain('1 step to revisit');
  });

  it('leads from the recap to each activity that is left', async () => {
    await render(
      <Opening key="opening" puzzle="pay-in-silence">
        Play.
      </Opening>,
      <Quiz key="quiz" />,
      <Recap key="recap">The fix.</Recap>,
    );
    press('Recap');
    press('Solve 4 puzzles');
    expect(document.activeElement?.id).toBe('puzzle-pay-in-silence');
    press('Answer 3 questions');
    expect(document.activeElement?.getAttribute('data-step')).toBe('slow-request');
  });

  it('asks an unseen twin in a second pass, and keeps the first answers', async () => {
    await openQuiz();
    press(/^Step 1/);
    choose('one');
    press('Recap');
    press('Restart the questions');
    expect(getPart('quiz').querySelector('[data-part=rules]')?.textContent).toContain('retries twice');
    choose('three');
    expect(getPart('panel').dataset.tone).toBe('success');
    press('Recap');
    press('Restart the questions');
    choose('zero');
    expect(getProgress().questions['slow-request']?.responses).toEqual(['zero']);
    expect(Object.entries(getProgress().firstAnswers)).toMatchObject([['slow-request', { isCorrect: true }]]);
  });

  it('finishes a saved miss whose twin has been removed', async () => {
    await openQuiz();
    press(/^Step 1/);
    choose('zero');
    expect(getProgress().credits['slow-request']?.mark).toBe('open');
    const quiz = neitherLesson.quiz.map((question) =>
      question.kind === 'predict' ? { ...question, twin: undefined } : question,
    );
    const edited = await prepareLesson({ ...neitherLesson, quiz });
    await act(async () =>
      root.render(
        <LessonProvider lesson={edited} slug="neither">
          <Quiz />
        </LessonProvider>,
      ),
    );
    scrollThroughPage();
    await act(() => vi.dynamicImportSettled());
    press(/^Step 1/);
    expect(getProgress().credits['slow-request']?.mark).toBe('revisit');
    press('Next question');
  });
});
