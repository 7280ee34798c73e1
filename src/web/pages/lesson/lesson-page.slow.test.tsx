// @vitest-environment happy-dom
/** Tests the page of a lesson with a story without layout: what is rendered, stored, announced and focused. */

import { act, type ReactNode } from 'react';
import { createRoot, hydrateRoot, type Root } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { getProgressStore } from '#/web/progress/use-progress';
import { loadAnswerKey } from './AnswerKey';
import { Intro } from './components/Intro';
import { type Lesson, LessonProvider, useLesson } from './LessonContext';
import { InlineFigure } from './lesson-figure/InlineFigure';
import { mdxComponents } from './mdx-components';
import { usePlayer } from './players/use-player';
import { prepareLesson } from './prepare-lesson';
import { listLessonPuzzles } from './quiz/list-lesson-puzzles';
import { storyLesson } from './story-lesson.fixture';

// The quiz of a lesson with a story has these two puzzles before its questions.
vi.mock('./quiz/list-lesson-puzzles', async () => {
  const { puzzles } = await import('virtual:lesson-puzzle-index');
  const ids = ['pay-twice', 'exactly-once'];
  return { listLessonPuzzles: () => ids.map((id) => puzzles.find((puzzle) => puzzle.id === id)) };
});

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;
const prepared = await prepareLesson(storyLesson);
const { Quiz, Recap } = mdxComponents;

let root: Root;
let page: HTMLElement;
let lesson: Lesson;

function CaptureContext() {
  lesson = useLesson();
  return null;
}

const Page = ({ children }: { children: ReactNode }) => (
  <LessonProvider lesson={prepared} slug="neither">
    <CaptureContext />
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
      <Intro>Cut it.</Intro>
      <Quiz />
      <Recap>The fix.</Recap>
    </>
  );

  it('renders on the server without inline styles or saved progress, and hydrates', async () => {
    getProgressStore().update('neither', (lesson) => ({
      ...lesson,
      prediction: { option: 'none' },
    }));
    const html = renderToString(<Page>{components}</Page>);
    expect(html).not.toMatch(/ style=/);
    expect(html).toContain('The fix.');
    expect(html).toContain('Watch what happens');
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

describe('the story on the stage', () => {
  async function startStory() {
    await render(<Intro key="intro">Play.</Intro>);
    act(() => (getPart('start') as HTMLElement).click());
  }

  it('stores the prediction at one click, and judges it at the step that answers it', async () => {
    await startStory();
    expect(getProgress().isPredictionRevealed).toBe(false);
    press('Not at all');
    expect(document.activeElement).toBe(getButton('Play'));
    expect(getPart('prediction-feedback').textContent).toMatch(/^Not quite\. The answer: Once/);
    expect(getProgress()).toMatchObject({
      prediction: { option: 'none' },
      isPredictionRevealed: true,
      isStoryFinished: false,
    });
    press('Continue 2 of 4');
    press('Continue 3 of 4');
    expect(getProgress()).toMatchObject({ isStoryFinished: true, storyStepsSeen: 4 });
  });

  it('gives the answer to a learner who skips the question, and asks again in a replay', async () => {
    await startStory();
    press('Skip');
    expect(getPart('prediction-feedback').textContent).toMatch(/^The answer: Once/);
    expect(getProgress()).toMatchObject({ prediction: null, isPredictionRevealed: false });
    act(() => {
      lesson.story?.introPlayer.resetNarration();
      lesson.story?.introPlayer.play();
    });
    getButton('Not at all');
  });

  it('asks again in a later visit, judges the new answer, and keeps the first', async () => {
    getProgressStore().update('neither', (before) => ({ ...before, prediction: { option: 'none' } }));
    await startStory();
    press('Once');
    expect(getPart('prediction-feedback').textContent).toMatch(/^Right/);
    expect(getProgress().prediction).toEqual({ option: 'none' });
  });

  it('ends with a fault, even during the question', async () => {
    await startStory();
    press('Crash payment');
    expect(getPart('caption')).toBeNull();
    expect(getPart('result').textContent).toContain('Nothing was charged.');
  });
});

describe('figures', () => {
  function SecondFigure() {
    const {
      data: { scenario },
      module,
    } = useLesson();
    return <InlineFigure player={usePlayer({ scenario, module })} label="Second" />;
  }
  const renderFigures = () => render(<Intro key="intro">Play.</Intro>, <SecondFigure key="second" />);

  it.each([
    ['they come near the window', () => scrollThroughPage()],
    ['the page is printed', () => act(() => void dispatchEvent(new Event('beforeprint')))],
  ])('mounts the figures in the article only when %s', async (_, trigger) => {
    await renderFigures();
    expect(queryAll('figure')).toHaveLength(1);
    trigger();
    expect(queryAll('figure')).toHaveLength(2);
  });

  it('plays only one figure at a time', async () => {
    // With reduced motion, the story wouldn't play.
    vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener() {}, removeEventListener() {} }));
    await renderFigures();
    scrollThroughPage();
    const figures = queryAll('figure');
    const getPlayButton = (figure: Element) => figure.querySelector('[data-part=play] button') as HTMLElement;
    for (const figure of [...figures, ...figures]) {
      act(() => getPlayButton(figure).click());
      expect(figures.filter((other) => getPlayButton(other).matches('[aria-label=Pause]'))).toEqual([figure]);
    }
  });
});

describe('saved runs', () => {
  it('saves the intro run and marks the lesson as touched', async () => {
    await render(<Intro key="intro">Cut it.</Intro>);
    expect(getProgress().isIntroTouched).toBe(false);
    const cutAction = lesson.data.scenario.actions.find((action) => action.id === 'cut');
    act(() => void (cutAction?.command && lesson.story?.introPlayer.dispatch(cutAction.command)));
    expect(getProgress().isIntroTouched).toBe(true);
    expect(getProgressStore().store.getState().progress.runs.neither).toMatchObject([
      { steps: [{ command: { verb: 'cut' } }] },
    ]);
  });
});

describe('puzzles', () => {
  const ids = listLessonPuzzles('neither').map(({ id }) => id);
  const solve = (id = '') =>
    act(() =>
      getProgressStore().savePlay(
        id,
        { moves: ['wait'], hints: 0, best: ['wait'] },
        { isWin: () => true, isUnaided: () => true },
      ),
    );

  function finishOtherActivities(): void {
    const finished = { mark: 'revisit', aidedOn: null } as const;
    getProgressStore().update('neither', (before) => ({
      ...before,
      isIntroTouched: true,
      prediction: { option: 'none' },
      isPredictionRevealed: true,
      isStoryFinished: true,
      credits: Object.fromEntries(storyLesson.quiz.map(({ id }) => [id, finished])),
    }));
  }

  it('opens at the first unsolved puzzle, stays there after its win, and then finishes the lesson', async () => {
    finishOtherActivities();
    solve(ids[0]);
    await render(<Quiz key="quiz" />);
    expect(getProgress().isDone).toBe(false);
    solve(ids[1]);
    expect(getButton(/^Step 2: .*, done unaided$/).getAttribute('aria-current')).toBe('step');
    expect(getProgress()).toMatchObject({ isDone: true });
  });

  it('finishes a lesson whose last puzzle was solved on another page', async () => {
    finishOtherActivities();
    for (const id of ids) solve(id);
    await render();
    expect(getProgress().isDone).toBe(true);
  });

  it('prints the solutions in the answer key', async () => {
    await render(<div key="key">{await loadAnswerKey('neither')}</div>);
    expect(getPart('answer-key').textContent).toMatch(
      /Puzzle 1: .*Dropped: the receipt.*Puzzle 3: .*\(1\) Deliver .*\(2\) Wait\..*Puzzle 4: .*No design holds\..*Question 1: A slow requestOnce\. A timeout/,
    );
  });
});

describe('Quiz', () => {
  const getStepId = () => page.querySelector<HTMLElement>('[data-step]')?.dataset.step;
  const choose = (id: string) => act(() => queryAll(`[data-option=${id}]`)[0]?.click());

  async function openQuiz(): Promise<void> {
    await render(<Intro key="intro">Play.</Intro>, <Quiz key="quiz" />, <Recap key="recap">The fix.</Recap>);
    scrollThroughPage();
    await act(() => vi.dynamicImportSettled());
  }

  it('skips steps, saves a question that was finished with help, and leads on', async () => {
    await openQuiz();
    for (let i = 0; i < 3; i++) press('Skip this step');
    expect(getStepId()).toBe('refund-handler');
    press('Hint');
    choose('longer');
    choose('unknown');
    expect(getProgress()).toMatchObject({
      questions: { 'refund-handler': { responses: ['longer', 'unknown'], hints: 1, isFinished: true } },
      firstAnswers: { 'refund-handler': { isCorrect: false, hints: 1 } },
    });
    expect(getPart('feedback').querySelector('a')?.hash).toBe('#which-errors-can-you-trust');
    press('Next question');
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^Step 5 of 5/);
  });

  it('marks a question after any miss, and leads back to it from the recap', async () => {
    await openQuiz();
    press(/^Step 3/);
    choose('zero');
    press(/^Step 4/);
    choose('longer');
    choose('unknown');
    press(/^Step 3/);
    press('Try a similar case');
    choose('zero');
    press('Recap');
    expect(getButton(/^Step 3/).getAttribute('aria-label')).toMatch(/, to revisit$/);
    expect(getButton(/^Step 4/).getAttribute('aria-label')).toMatch(/, to revisit$/);
    expect(document.activeElement).toBe(getPart('recap'));
    press('2 steps to revisit another day');
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^Step 3/);
  });

  it('shows a step’s mark only once its run has ended', async () => {
    // With reduced motion, the run would end at once.
    vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener() {}, removeEventListener() {} }));
    await openQuiz();
    press(/^Step 3/);
    const getSteps = () => page.querySelector('[aria-label="Quiz steps"]')?.innerHTML;
    const before = getSteps();
    choose('one');
    expect(getSteps()).toBe(before);
    press('Skip to the result');
    expect(getButton(/^Step 3/).getAttribute('aria-label')).toMatch(/, done unaided$/);
  });

  it('marks possibilities with a miss, even if the last answer is right', async () => {
    await openQuiz();
    press(/^Step 5/);
    for (const [i, id] of ['yes', 'yes', 'no'].entries()) {
      if (i > 0) press('Next case');
      choose(id);
    }
    expect(getPart('more-practice').textContent).toContain('1 step to revisit');
  });

  it('leads from the recap to each activity that is left', async () => {
    await openQuiz();
    press('Recap');
    press('Task 2');
    await act(async () => getButton('Play the story').click());
    expect(getButton('Task 1').getAttribute('aria-current')).toBe('step');
    expect(document.activeElement?.getAttribute('aria-label')).toBe('Your prediction');
    for (const name of ['Skip', /^Continue/, /^Continue/, /^Your turn/]) press(name);
    press('Make a prediction');
    press('Not at all');
    expect(getProgress().isPredictionRevealed).toBe(true);
    press('Do 5 quiz steps');
    expect(getStepId()).toBe('pay-twice');
  });

  it('asks an unseen twin in a second pass, and keeps the first answers', async () => {
    await openQuiz();
    press(/^Step 3/);
    choose('one');
    press('Recap');
    press('Restart the questions');
    expect(getPart('question').textContent).toContain('retries twice');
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
    press(/^Step 3/);
    choose('zero');
    expect(getProgress().credits['slow-request']?.mark).toBe('open');
    const quiz = storyLesson.quiz.map((question) =>
      question.kind === 'predict' ? { ...question, twin: undefined } : question,
    );
    const edited = await prepareLesson({ ...storyLesson, quiz });
    await act(async () =>
      root.render(
        <LessonProvider lesson={edited} slug="neither">
          <Quiz />
        </LessonProvider>,
      ),
    );
    scrollThroughPage();
    await act(() => vi.dynamicImportSettled());
    press(/^Step 3/);
    expect(getProgress().credits['slow-request']?.mark).toBe('revisit');
    press('Next question');
  });
});
