// @vitest-environment happy-dom
/** Tests a lesson page without layout: what is rendered, stored, announced and focused. */

import { readFileSync } from 'node:fs';
import { act, type ReactNode } from 'react';
import { createRoot, hydrateRoot, type Root } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { getProgressStore } from '#/web/progress/use-progress';
import { loadAnswerKey } from './AnswerKey';
import { type Lesson, LessonProvider, useLesson } from './LessonContext';
import { DeferredFigure } from './lesson-figure/InlineFigure';
import { mdxComponents } from './mdx-components';
import { usePlayer } from './players/use-player';
import { prepareLesson } from './prepare-lesson';
import { listLessonPuzzles } from './puzzles/list-lesson-puzzles';
import { RemainingActivities } from './RemainingActivities';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;
const prepared = await prepareLesson(neitherLesson);
const { Intro, Puzzles, Quiz } = mdxComponents;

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

function render(...components: ReactNode[]): void {
  page = document.createElement('div');
  document.body.append(page);
  root = createRoot(page);
  act(() => root.render(<Page>{components}</Page>));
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
const choose = (text: string | RegExp, within: ParentNode = page) => {
  const label = [...within.querySelectorAll('label')].find((element) => element.textContent?.match(text));
  if (!label) throw new Error(`Nothing to choose is called ${text}.`);
  act(() => label.click());
};
const getProgress = () => getProgressStore().getLesson('neither');
const getPart = (name: string) => page.querySelector(`[data-part=${name}]`) as HTMLElement;
const getFocusedText = () => document.activeElement?.textContent;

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
      <Puzzles />
      <Quiz />
    </>
  );

  it('renders on the server without inline styles or saved progress, and hydrates', async () => {
    getProgressStore().update('neither', (lesson) => ({
      ...lesson,
      prediction: { option: 'none', confidence: 'certain' },
    }));
    const html = renderToString(<Page>{components}</Page>);
    expect(html).not.toMatch(/ style=/);
    expect(html).toContain('Watch the story');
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
  function startStory() {
    render(<Intro key="intro">Play.</Intro>);
    press('Watch the story');
  }

  it('stores the prediction at one click, and judges it at the step that answers it', () => {
    startStory();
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

  it('gives the answer to a learner who skips the question, and asks again in a replay', () => {
    startStory();
    press('Skip');
    expect(getPart('prediction-feedback').textContent).toMatch(/^The answer: Once/);
    expect(getProgress()).toMatchObject({ prediction: null, isPredictionRevealed: false });
    act(() => lesson.introPlayer.replayNarration());
    getButton('Not at all');
  });

  it('asks only once', () => {
    getProgressStore().update('neither', (before) => ({ ...before, prediction: { option: 'none' } }));
    startStory();
    expect([...getPart('narration').querySelectorAll('button')]).toEqual([getButton('Continue 1 of 4')]);
  });

  it('ends with a fault, even during the question', () => {
    startStory();
    press('Crash payment');
    expect(getPart('caption')).toBeNull();
    expect(getPart('result').textContent).toContain('Nothing was charged.');
  });
});

describe('figures', () => {
  function SecondFigure() {
    const { scenario, module } = useLesson().simulator;
    return <DeferredFigure player={usePlayer({ scenario, module })} label="Second" />;
  }
  const renderFigures = () => render(<Intro key="intro">Play.</Intro>, <SecondFigure key="second" />);

  it.each([
    ['they come near the window', () => scrollThroughPage()],
    ['the page is printed', () => act(() => void dispatchEvent(new Event('beforeprint')))],
  ])('mounts the figures in the article only when %s', (_, trigger) => {
    renderFigures();
    expect(queryAll('figure')).toHaveLength(1);
    trigger();
    expect(queryAll('figure')).toHaveLength(2);
  });

  it('plays only one figure at a time', () => {
    // With reduced motion, the story wouldn't play.
    vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener() {}, removeEventListener() {} }));
    renderFigures();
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
  it('saves the intro run and marks the lesson as touched', () => {
    render(<Intro key="intro">Cut it.</Intro>);
    expect(getProgress().isIntroTouched).toBe(false);
    const cutAction = lesson.data.scenario.actions.find((action) => action.id === 'cut');
    act(() => void (cutAction?.command && lesson.introPlayer.dispatch(cutAction.command)));
    expect(getProgress().isIntroTouched).toBe(true);
    expect(getProgressStore().store.getState().progress.runs.neither).toMatchObject([
      { steps: [{ command: { verb: 'cut' } }] },
    ]);
  });
});

describe('puzzles', () => {
  const ids = listLessonPuzzles('neither').map(({ id }) => id);
  const solve = (id = '') =>
    act(() => getProgressStore().savePlay(id, { moves: [], hints: 0, best: ['wait'] }, () => true));

  function finishOtherActivities(): void {
    const attempts = [{ answer: { kind: 'predict', option: 'two' }, isCorrect: true, hints: 0 }] as const;
    getProgressStore().update('neither', (before) => ({
      ...before,
      isIntroTouched: true,
      prediction: { option: 'none' },
      isPredictionRevealed: true,
      isStoryFinished: true,
      answers: Object.fromEntries(neitherLesson.quiz.map(({ id }) => [id, attempts])),
    }));
  }

  it('opens at the first unsolved puzzle, stays there after its win, and then finishes the lesson', async () => {
    finishOtherActivities();
    solve(ids[0]);
    render(<Puzzles key="puzzles" />);
    await act(() => getProgressStore().ready);
    expect(getProgress().isDone).toBe(false);
    solve(ids[1]);
    expect(getButton(/^Puzzle 2: .*, solved$/).getAttribute('aria-current')).toBe('step');
    expect(getProgress()).toMatchObject({ isDone: true, challenge: { isSolved: false } });
  });

  it('finishes a lesson whose last puzzle was solved on another page', () => {
    finishOtherActivities();
    for (const id of ids) solve(id);
    render();
    expect(getProgress().isDone).toBe(true);
  });

  it('counts the challenge that was solved before the puzzles replaced it', async () => {
    await getProgressStore().importJson(
      readFileSync('src/web/app/releases/before-puzzles/progress.json', 'utf8'),
    );
    render(<RemainingActivities key="remaining" slug="neither" quiz={neitherLesson.quiz} />);
    expect(page.textContent).toMatch(/Play the storyAnswer/);
    act(finishOtherActivities);
    expect(getProgress().isDone).toBe(true);
  });

  it('prints the solutions in the answer key', async () => {
    render(<div key="key">{await loadAnswerKey('neither')}</div>);
    expect(getPart('answer-key').textContent).toMatch(
      /Puzzle 1: .*\(1\) Deliver .*\(2\) Wait\..*Puzzle 2: .*No design holds\./,
    );
  });
});

describe('Quiz', () => {
  const getQuestion = (id: string) => page.querySelector(`[data-question=${id}]`) as HTMLElement;

  it('predict: focuses the verdict and explains a correct answer', () => {
    render(<Quiz key="quiz" />);
    const card = getQuestion('retry');
    press('Certain', card);
    expect(card.dataset.state).toBe('unanswered');
    choose(/^Twice/, card);
    press('Certain', card);
    expect(card.dataset.state).toBe('right');
    expect(getFocusedText()).toBe('Right.');
    expect(card.textContent).toContain('Two requests arrived');
    expect(getProgress().answers.retry).toEqual([
      { answer: { kind: 'predict', option: 'two' }, isCorrect: true, hints: 0, confidence: 'certain' },
    ]);
  });

  it('asks a changed question again and keeps the old attempts', () => {
    const outdatedAttempts = [
      { answer: { kind: 'predict', option: 'gone' }, isCorrect: true, hints: 0 },
      { answer: { kind: 'strongest-model', model: 'causal' }, isCorrect: false, hints: 0 },
    ] as const;
    getProgressStore().update('neither', (lesson) => ({ ...lesson, answers: { retry: outdatedAttempts } }));
    render(<Quiz key="quiz" />);
    const card = getQuestion('retry');
    expect(card.dataset.state).toBe('unanswered');
    choose(/^Twice/, card);
    press('Certain', card);
    expect(card.dataset.state).toBe('right');
    expect(getProgress().answers.retry).toHaveLength(3);
  });

  it('diagnose: lists missed variants and counts a hinted answer as practice', () => {
    render(<Quiz key="quiz" />);
    const card = getQuestion('which-world');
    press('Hint', card);
    choose(/^The request was lost/, card);
    press('Certain', card);
    expect(card.dataset.state).toBe('wrong');
    expect(card.textContent).toMatch(/The receipt was lost\. Right, but you left it out\./);
    expect(getProgress().answers['which-world']?.[0]).toMatchObject({ isCorrect: false, hints: 1 });
    press('Try again', card);
    for (const optionText of [
      /^The request was/,
      /^The receipt was/,
      /before it charged/,
      /after it charged/,
      /declined/,
      /still on its way/,
    ]) {
      choose(optionText, card);
    }
    press('Certain', card);
    expect(card.dataset.state).toBe('right');
    expect(card.textContent).toContain('counts as practice');
  });

  it('transfer: shows the exhibit, explains every option and links to the section', () => {
    render(<Quiz key="quiz" />);
    const card = getQuestion('refund-handler');
    expect(card.querySelector('pre[translate=no]')?.textContent).toContain('AbortSignal.timeout(5000)');
    choose(/^Raise the timeout/, card);
    press('Certain', card);
    expect(getFocusedText()).toBe('Not quite.');
    expect(card.textContent).toMatch(/60 seconds\. Wrong, but you chose it\. Fewer slow refunds/);
    expect(card.textContent).toMatch(/clearly refused\. The right answer\. Line 8 also runs/);
    expect(card.querySelector('a')?.getAttribute('href')).toBe('#silence-isnt-an-error-message');
    expect(getProgress().answers['refund-handler']).toMatchObject([
      { answer: { kind: 'transfer', options: ['longer'] }, isCorrect: false },
    ]);
  });

  it('shuffles options by the learner’s seed, and keeps a scale in order', () => {
    const getOrders = (seed: string) => {
      document.documentElement.dataset.shuffleSeed = seed;
      act(() => root.render(<Page>{<Quiz key={seed} />}</Page>));
      return ['refund-handler', 'mailer-log'].map((id) =>
        [...getQuestion(id).querySelectorAll('input')].map(({ value }) => value).join(),
      );
    };
    render();
    const orders = ['a', 'b', 'c', 'a'].map(getOrders);
    delete document.documentElement.dataset.shuffleSeed;
    expect(new Set(orders.map(([shuffled]) => shuffled)).size).toBeGreaterThan(1);
    expect(orders[3]).toEqual(orders[0]);
    for (const [, scale] of orders) expect(scale).toBe('refused,timeout,rate-limit,reset,gateway');
  });

  it('keeps answers to removed questions in progress and exports', async () => {
    const removed = [{ answer: { kind: 'transfer', options: ['a'] }, isCorrect: true, hints: 0 }] as const;
    getProgressStore().update('neither', (lesson) => ({ ...lesson, answers: { removed } }));
    render(<Quiz key="quiz" />);
    choose(/^Twice/, getQuestion('retry'));
    press('Certain', getQuestion('retry'));
    const exported = getProgressStore().exportJson();
    act(() => getProgressStore().reset());
    await act(() => getProgressStore().importJson(exported));
    expect(Object.keys(getProgress().answers)).toEqual(['removed', 'retry']);
    expect(getProgress().answers.removed).toEqual(removed);
  });

  it('skips questions, links each miss in the summary, and returns to a skipped question', () => {
    render(<Quiz key="quiz" />);
    const getFocusedId = () =>
      document.activeElement?.querySelector<HTMLElement>('[data-question]')?.dataset.question;
    press('Skip for now', getQuestion('retry'));
    expect(getFocusedId()).toBe('which-world');
    choose(/^The request was lost/, getQuestion('which-world'));
    press('Certain', getQuestion('which-world'));
    press('Next question');
    choose(/^Store unknown/, getQuestion('refund-handler'));
    press('Certain', getQuestion('refund-handler'));
    press('Results');
    const summary = getPart('quiz-summary');
    expect(summary.textContent).toMatch(/^1 of 5 right.*3 questions are still open/);
    expect([...summary.querySelectorAll('a')].map((link) => link.getAttribute('href'))).toEqual([
      '#two-failures-look-the-same',
      '../../practice/',
    ]);
    press('Answer question 1');
    expect(getFocusedId()).toBe('retry');
    choose(/^Twice/, getQuestion('retry'));
    press('Certain', getQuestion('retry'));
    press('Next question', getQuestion('retry'));
    expect(getFocusedId()).toBe('mailer-log');
  });

  it('lists the activities that are left, each with a link that resolves', async () => {
    const answered = [{ answer: { kind: 'predict', option: 'two' }, isCorrect: true, hints: 0 }] as const;
    getProgressStore().update('neither', (before) => ({
      ...before,
      isIntroTouched: true,
      answers: { retry: answered, removed: answered },
    }));
    render(
      <Intro key="intro">Play.</Intro>,
      <Puzzles key="puzzles" />,
      <Quiz key="quiz" />,
      <RemainingActivities key="remaining" slug="neither" quiz={neitherLesson.quiz} />,
    );
    await act(() => getProgressStore().ready);
    const links = queryAll('[aria-labelledby=left-to-do] a');
    expect(links.map((link) => link.textContent)).toEqual([
      'Make a prediction',
      'Play the story',
      'Solve 2 puzzles',
      'Answer 4 questions',
    ]);
    for (const link of links) expect(page.querySelector(link.getAttribute('href') ?? '')).not.toBeNull();
  });

  it('adversary: counts asking for the solution as a wrong answer', () => {
    render(<Quiz key="quiz" />);
    const card = getQuestion('two-for-one');
    press('Begin', card);
    press('Show a solution', card);
    expect(card.dataset.state).toBe('wrong');
    expect(getProgress().answers['two-for-one']).toEqual([
      { answer: { kind: 'adversary', run: null }, isCorrect: false, hints: 0 },
    ]);
  });

  it('restores answers on the next visit', () => {
    getProgressStore().update('neither', (before) => ({
      ...before,
      answers: { retry: [{ answer: { kind: 'predict', option: 'one' }, isCorrect: false, hints: 2 }] },
    }));
    render(<Quiz key="quiz" />);
    expect(getQuestion('retry').dataset.state).toBe('wrong');
    expect(getQuestion('retry').textContent).toContain('Not quite.');
    expect(getFocusedText()).not.toBe('Not quite.');
  });
});
