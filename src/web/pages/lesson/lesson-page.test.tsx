// @vitest-environment happy-dom
/** Tests the page of a lesson without layout: what is rendered, stored, announced and focused. */

import { type ListedLesson, lessons } from 'virtual:lessons';
import { act, type ReactNode } from 'react';
import { renderToString } from 'react-dom/server';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import { getProgressStore } from '#/web/progress/use-progress';
import { stubBrowser } from '#/web/ui/browser.fixture';
import { type Rendered, render } from '#/web/ui/render.fixture';
import { loadAnswerKey } from './AnswerKey';
import { LessonProvider } from './LessonContext';
import { LessonEnd } from './LessonEnd';
import { mdxComponents } from './mdx-components';
import { prepareLesson } from './prepare-lesson';

const prepared = await prepareLesson(neitherLesson);
const { Opening, Quiz, Recap } = mdxComponents;

let view: Rendered;

const Page = ({ children }: { children: ReactNode }) => (
  <LessonProvider lesson={prepared} slug="neither">
    {children}
  </LessonProvider>
);

async function open(...components: ReactNode[]): Promise<void> {
  view = render(<Page>{components}</Page>);
  await act(() => vi.dynamicImportSettled());
}

const queryAll = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const getButton = (name: string | RegExp, within: ParentNode = document) => {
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
const getPart = (name: string) => document.querySelector(`[data-part=${name}]`) as HTMLElement;

beforeEach(() => {
  stubBrowser();
  getProgressStore().reset();
});

describe('lesson page', () => {
  const components = (
    <>
      <Opening puzzle="pay-in-silence">Cut it.</Opening>
      <Recap>The fix.</Recap>
      <Quiz />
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
    const { container } = render(<Page>{components}</Page>, html);
    await act(() => getProgressStore().ready);
    expect(container.textContent).toContain('The fix.');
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

  it('says under the quiz what gives the lesson its tick, without counting what is left', async () => {
    await open(<LessonEnd key="end" frontMatter={lessons[0] as ListedLesson} />);
    const getStatus = () => getPart('lesson-end').querySelector('p')?.textContent;
    expect(getStatus()).toMatch(/ finish its puzzles and its quiz at any time\.$/);
    for (const id of ids) solve(id);
    expect(getStatus()).toMatch(/ finish its quiz at any time\.$/);
  });

  it('prints the solutions in the answer key', async () => {
    await open(<div key="key">{await loadAnswerKey('neither')}</div>);
    expect(getPart('answer-key').textContent).toMatch(
      /Puzzle: .*Dropped: the receipt.*Puzzle: .*\(1\) Deliver .*\(2\) Wait\..*Puzzle: .*No design holds\..*Question 1: A slow requestOnce\. A timeout/,
    );
  });
});

describe('Quiz', () => {
  const getStepId = () => document.querySelector<HTMLElement>('[data-step]')?.dataset.step;
  const choose = (id: string) => act(() => queryAll(`[data-option=${id}]`)[0]?.click());

  function restart(): void {
    press('Result');
    press('Restart the questions');
    press('Clear my answers');
  }

  async function openQuiz(): Promise<void> {
    await open(<Quiz key="quiz" />);
  }

  it('reopens on the first open question, and on the very first once the questions are restarted', async () => {
    async function reopen(): Promise<void> {
      view.unmount();
      await openQuiz();
    }
    await openQuiz();
    choose('one');
    expect(getStepId()).toBe('slow-request');
    await reopen();
    expect(getStepId()).toBe(neitherLesson.quiz[1]?.id);
    restart();
    await reopen();
    expect(getStepId()).toBe('slow-request');
  });

  it('offers Skip only on an open question, and leads from the result to those that are left', async () => {
    await openQuiz();
    choose('one');
    expect(queryAll('[aria-label="Skip this question"]')).toEqual([]);
    press('Result');
    expect(getPart('quiz').textContent).toContain(
      `1 right, 0 wrong, ${neitherLesson.quiz.length - 1} not tried`,
    );
    press(/^Answer the/);
    expect(getStepId()).toBe(neitherLesson.quiz[1]?.id);
  });

  it('skips questions, saves a question that was finished with help, and leads on', async () => {
    await openQuiz();
    press(/^Question 5/);
    press('Skip this question');
    expect(getStepId()).toBe('refund-handler');
    press('Hint');
    choose('longer');
    choose('unknown');
    expect(getProgress()).toMatchObject({
      questions: { 'refund-handler': { responses: ['longer', 'unknown'], hints: 1, isFinished: true } },
      firstAnswers: { 'refund-handler': { isCorrect: false, hints: 1 } },
    });
    expect(getPart('feedback').querySelector('a')?.hash).toBe('#only-some-errors-prove-that-a-call-failed');
    press('See your result');
    expect(document.activeElement?.getAttribute('aria-label')).toBe('Your result');
  });

  it('marks a question after a miss, and leads back to it from the result', async () => {
    await openQuiz();
    choose('zero');
    expect(getButton(/^Question 1/).getAttribute('aria-label')).toMatch(/Missed$/);
    press('Result');
    press('Retry the 1 I missed');
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^Question 1 of \d, again/);
  });

  it('opens the retry from a missed question’s dot, where a right answer counts, and then leads on', async () => {
    await openQuiz();
    choose('zero');
    press(/^Question 2/);
    press(/^Question 1/);
    expect(document.activeElement?.getAttribute('aria-label')).toMatch(/^Question 1 of \d, again/);
    choose('three');
    expect(getButton(/^Question 1/).getAttribute('aria-label')).toMatch(/Right on a later try$/);
    press('Next question');
    expect(getStepId()).toBe(neitherLesson.quiz[1]?.id);
  });

  it('asks before it restarts the questions', async () => {
    await openQuiz();
    choose('one');
    const before = getProgress();
    for (const name of ['Result', 'Restart the questions', 'Keep my answers']) press(name);
    expect(getProgress()).toBe(before);
    restart();
    expect(getProgress().questions).toEqual({});
  });

  it('shows a question’s mark only once its run has ended', async () => {
    // With reduced motion, the run would end at once.
    stubBrowser({ prefersReducedMotion: false });
    await openQuiz();
    press(/^Question 1/);
    const getSteps = () => document.querySelector('[aria-label="Questions"]')?.innerHTML;
    const before = getSteps();
    choose('one');
    expect(getSteps()).toBe(before);
    press('Skip the animation');
    expect(getButton(/^Question 1/).getAttribute('aria-label')).toMatch(/Right$/);
  });

  it('marks possibilities with a miss, even if the last answer is right', async () => {
    await openQuiz();
    press(/^Question 4/);
    for (const [i, id] of ['yes', 'yes', 'no'].entries()) {
      if (i > 0) press('Next case');
      choose(id);
    }
    expect(getButton(/^Question 4/).getAttribute('aria-label')).toMatch(/Missed$/);
  });

  it('asks an unseen twin in a second pass, and keeps the first answers', async () => {
    await openQuiz();
    press(/^Question 1/);
    choose('one');
    restart();
    expect(getPart('quiz').querySelector('[data-part=rules]')?.textContent).toContain('retries twice');
    choose('three');
    expect(getPart('panel').dataset.tone).toBe('success');
    restart();
    choose('zero');
    expect(getProgress().questions['slow-request']?.responses).toEqual(['zero']);
    expect(Object.entries(getProgress().firstAnswers)).toMatchObject([['slow-request', { isCorrect: true }]]);
  });

  it('counts a miss as answered, and gives no tick for the second try', async () => {
    await openQuiz();
    choose('zero');
    expect(getProgress().credits['slow-request']?.mark).toBe('revisit');
    press('Try a similar case');
    choose('three');
    expect(getProgress().credits['slow-request']?.mark).toBe('revisit');
    expect(getProgress().firstAnswers['slow-request']?.isCorrect).toBe(false);
  });

  it('counts a miss that an older release saved as unfinished', async () => {
    const questions = { 'slow-request': { responses: ['zero'], hints: 0, isFinished: false } };
    getProgressStore().update('neither', (lesson) => ({ ...lesson, questions }));
    await openQuiz();
    expect(getButton(/^Question 1/).getAttribute('aria-label')).toMatch(/Missed$/);
  });
});
