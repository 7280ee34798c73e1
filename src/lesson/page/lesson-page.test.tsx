// @vitest-environment happy-dom
/** A lesson walked through as a learner would, without a browser's layout: what is drawn, kept, said and focused. */

import { act, type ReactNode } from 'react';
import { createRoot, hydrateRoot, type Root } from 'react-dom/client';
import { renderToString } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Player } from '#/player';
import { lesson01 } from '../lesson-01.fixture';
import { learnersProgress } from '../progress/use-progress';
import { vocabulary } from '../vocabulary';
import { type Lesson, LessonProvider, useLesson } from './LessonContext';
import { LessonFigure } from './LessonFigure';
import { prepareLesson } from './prepare';

(globalThis as { IS_REACT_ACT_ENVIRONMENT?: boolean }).IS_REACT_ACT_ENVIRONMENT = true;
const prepared = await prepareLesson(lesson01);
const { Hook, Bet, Beats, Puzzle, Quiz, Claims, Twin, Chip } = vocabulary;

let root: Root;
let page: HTMLElement;
let lesson: Lesson;

function Reach() {
  lesson = useLesson();
  return null;
}

const Page = ({ children }: { children: ReactNode }) => (
  <LessonProvider lesson={prepared} slug="neither">
    <Reach />
    <LessonFigure />
    {children}
  </LessonProvider>
);

function show(...parts: ReactNode[]): void {
  page = document.createElement('div');
  document.body.append(page);
  root = createRoot(page);
  act(() => root.render(<Page>{parts}</Page>));
}

const all = (selector: string) => [...page.querySelectorAll<HTMLElement>(selector)];
const button = (name: string | RegExp, within: ParentNode = page) => {
  const named = [...within.querySelectorAll('button')].filter((each) => {
    const said = each.getAttribute('aria-label') ?? each.textContent ?? '';
    return typeof name === 'string' ? said === name : name.test(said);
  });
  const [first] = named;
  if (!first) throw new Error(`There is no button called ${name}.`);
  return first;
};
const press = (name: string | RegExp, within?: ParentNode) => act(() => button(name, within).click());
const choose = (text: string | RegExp, within: ParentNode = page) => {
  const label = [...within.querySelectorAll('label')].find((each) => each.textContent?.match(text));
  if (!label) throw new Error(`Nothing to choose is called ${text}.`);
  act(() => label.click());
};
const kept = () => learnersProgress().lesson('neither');
const part = (name: string) => page.querySelector(`[data-part=${name}]`) as HTMLElement;
const focused = () => document.activeElement?.textContent;
const runToEnd = (player: Player) => act(() => player.runUntil('end'));

beforeEach(() => {
  learnersProgress().forget();
  vi.stubGlobal('matchMedia', () => ({ matches: true, addEventListener() {}, removeEventListener() {} }));
});
afterEach(() => {
  act(() => root.unmount());
  page.remove();
  vi.unstubAllGlobals();
});

describe('a page of a lesson', () => {
  const parts = (
    <>
      <Hook>Cut it.</Hook>
      <Bet />
      <Beats />
      <Chip kind="dropped">lost</Chip>
      <Claims />
      <Twin name="retry" />
      <Puzzle />
      <Quiz />
    </>
  );

  it('is drawn on a server without a style, whatever has been done, and taken over as it is', () => {
    learnersProgress().update('neither', (lesson) => ({
      ...lesson,
      bet: { option: 'none', confidence: 'certain' },
    }));
    const html = renderToString(<Page>{parts}</Page>);
    expect(html).not.toMatch(/ style=/);
    expect(html).toContain('Make it fail');
    expect(html).not.toContain('Your prediction is locked');
    page = document.createElement('div');
    page.innerHTML = html;
    document.body.append(page);
    const onRecoverableError = vi.fn();
    act(() => {
      root = hydrateRoot(page, <Page>{parts}</Page>, { onRecoverableError });
    });
    expect(onRecoverableError).not.toHaveBeenCalled();
    expect(page.textContent).toContain('Your prediction is locked');
  });

  it('refuses a sign, a claim or twins that nobody made', () => {
    const fails = (wrong: ReactNode) => expect(() => renderToString(<Page>{wrong}</Page>));
    fails(<Chip kind="unicorn">it</Chip>).toThrow(/no sign called unicorn/);
    fails(<Claims only="nonsense" />).toThrow(/no claim called nonsense/);
    fails(<Twin name="nobody" />).toThrow(/no twins called nobody/);
    show(<p key="a">Text.</p>);
  });
});

describe('a prediction', () => {
  it('is locked by saying how sure you are, takes the focus along, and cannot be changed', () => {
    show(<Bet key="bet" />);
    expect(part('bet').textContent).not.toContain('How sure are you?');
    choose(/^Not at all/);
    press('Certain');
    expect(focused()).toBe('Your prediction is locked. You were certain.');
    expect(kept().bet).toEqual({ option: 'none', confidence: 'certain' });
    expect([...part('bet').querySelectorAll('input')].every(({ disabled }) => disabled)).toBe(true);
  });

  it('is answered by the story: right or not, why, and the rule', () => {
    show(<Bet key="bet" />, <Beats key="beats" />);
    choose(/^Not at all/);
    press('Certain');
    expect(part('beats').textContent).toContain('You predicted: Not at all');
    expect(part('reconcile').textContent).toBe('');
    for (const _ of lesson01.story.beats) press('Next');
    expect(kept()).toMatchObject({ told: true, beats: 4, reconciled: true });
    expect(part('reconcile').textContent).toMatch(
      /^Not quite\.The right answer: OnceThe reply was lost, not the request\./,
    );
  });

  it('can keep Play waiting, until it is answered or skipped', () => {
    show(
      <Hook key="hook" asks>
        <p>A browser asks.</p>
      </Hook>,
    );
    const figure = page.querySelector('figure') as HTMLElement;
    expect(button('Play', figure).getAttribute('aria-disabled')).toBe('true');
    press('Skip the question', figure);
    press('Play', figure);
    expect(lesson.main.store.getState().mode).toBe('playing');
    act(() => lesson.main.pause());
  });
});

describe('the story', () => {
  it('moves text and run together, forth, back and to any step', () => {
    show(<Beats key="beats" />);
    const now = () => page.querySelector('[aria-current=step]')?.textContent;
    press('Next');
    press('Next');
    expect(now()).toBe('The service charges the card60 ms');
    expect(lesson.story.now()).toBe(60_000);
    press('Back', part('beats'));
    expect(now()).toBe('The browser asks10 ms');
    press(/^The receipt is lost/);
    expect(lesson.story.view().nodes[1]?.words).toBe('1 charge');
    act(() => lesson.story.seek(61_000));
    expect(now()).toBe('The service charges the card60 ms');
    expect(kept().beats).toBe(3);
  });

  it('lets somebody make a run of their own, and leads back', () => {
    show(<Beats key="beats" />);
    press('Next');
    act(() => void lesson.story.set({ 'replies-lost': 0 }));
    press('Back to the story');
    expect(lesson.story.knob('replies-lost')).toBe(100);
    button('Next');
  });
});

describe('the one figure', () => {
  it('shows the run of the text that is asked for, and keeps each as it was', () => {
    show(<Hook key="hook">Play.</Hook>, <Beats key="beats" />);
    const named = () => page.querySelector('figure')?.getAttribute('aria-label');
    runToEnd(lesson.main);
    expect(named()).toBe(lesson01.scenario.title);
    press('Next');
    expect(named()).toBe('The run, step by step');
    act(() => lesson.desk.show('opening'));
    expect(named()).toBe(lesson01.scenario.title);
    expect(lesson.main.isAtEnd()).toBe(true);
  });

  it('has what to try ticked once it has been done', () => {
    show(
      <Hook key="hook">
        <ol>
          <li>
            Press <strong>Play</strong>.
          </li>
          <li>
            Drag <strong>Requests lost</strong>.
          </li>
        </ol>
      </Hook>,
    );
    const done = () => all('[data-part=hook] li').map((line) => line.textContent?.startsWith('Done:'));
    expect(done()).toEqual([false, false]);
    runToEnd(lesson.main);
    expect(done()).toEqual([true, false]);
    act(() => void lesson.main.set({ 'requests-lost': 100 }));
    expect(done()).toEqual([true, true]);
  });
});

describe('the puzzle', () => {
  it('is filled by runs in any figure, takes claims that are true, and says which are not', () => {
    show(<Hook key="hook">Cut it.</Hook>, <Puzzle key="puzzle" />);
    runToEnd(lesson.main);
    expect(Object.keys(kept().puzzle.cells)).toEqual(['receipt, 1 charge']);
    press('Say that no run can end in time-out, 2 charges');
    expect(kept().puzzle.ruledOut).toEqual([]);
    expect(part('puzzle').textContent).toContain('Some run does end there');
    press('Say that no run can end in receipt, 0 charges');
    expect(kept().puzzle.ruledOut).toEqual(['receipt, 0 charges']);
    expect(part('puzzle').textContent).toContain('a receipt always means a charge');
    button('Play again the run that ended in receipt, 1 charge');
  });

  it('keeps what is done in the opening figure, and remembers that it was touched', () => {
    show(<Hook key="hook">Cut it.</Hook>);
    expect(kept().touched).toBe(false);
    const cut = lesson.data.scenario.actions.find((action) => action.id === 'cut');
    act(() => void (cut?.command && lesson.main.act(cut.command)));
    expect(kept().touched).toBe(true);
    expect(learnersProgress().store.getState().progress.runs.neither).toMatchObject([
      { steps: [{ command: { verb: 'cut' } }] },
    ]);
  });
});

describe('the questions', () => {
  const question = (id: string) => page.querySelector(`[data-question=${id}]`) as HTMLElement;

  it('predict: the focus goes to the verdict, and a right answer has its reason', () => {
    show(<Quiz key="quiz" />);
    const asked = question('retry');
    press('Certain', asked);
    expect(asked.dataset.state).toBe('unanswered');
    choose(/^Twice/, asked);
    press('Certain', asked);
    expect(asked.dataset.state).toBe('right');
    expect(focused()).toBe('Right.');
    expect(asked.textContent).toContain('Two requests arrived');
    expect(kept().answers.retry).toEqual([
      { answer: { kind: 'predict', option: 'two' }, right: true, hints: 0, confidence: 'certain' },
    ]);
  });

  it('asks again what has changed since it was answered, and keeps what was answered', () => {
    const old = [
      { answer: { kind: 'predict', option: 'gone' }, right: true, hints: 0 },
      { answer: { kind: 'strongest-model', model: 'causal' }, right: false, hints: 0 },
    ] as const;
    learnersProgress().update('neither', (lesson) => ({ ...lesson, answers: { retry: old } }));
    show(<Quiz key="quiz" />);
    const asked = question('retry');
    expect(asked.dataset.state).toBe('unanswered');
    choose(/^Twice/, asked);
    press('Certain', asked);
    expect(asked.dataset.state).toBe('right');
    expect(kept().answers.retry).toHaveLength(3);
  });

  it('diagnose: names each world that was missed, and calls a hinted answer practice', () => {
    show(<Quiz key="quiz" />);
    const asked = question('which-world');
    press('Hint', asked);
    choose(/^The request was lost/, asked);
    press('Certain', asked);
    expect(asked.dataset.state).toBe('wrong');
    expect(asked.textContent).toMatch(/The receipt was lost\. It fits\..*You left it out/);
    expect(kept().answers['which-world']?.[0]).toMatchObject({ right: false, hints: 1 });
    press('Try again', asked);
    for (const world of [/^The request was/, /^The receipt was/, /before it charged/, /after it charged/]) {
      choose(world, asked);
    }
    press('Certain', asked);
    expect(asked.dataset.state).toBe('right');
    expect(asked.textContent).toContain('counts as practice');
  });

  it('adversary: can be shown, which is not the same as having done it', () => {
    show(<Quiz key="quiz" />);
    const asked = question('two-for-one');
    press('Begin', asked);
    press('Show me a run that does it', asked);
    expect(asked.dataset.state).toBe('wrong');
    expect(kept().answers['two-for-one']).toEqual([
      { answer: { kind: 'adversary', run: null }, right: false, hints: 0 },
    ]);
  });

  it('are there, answered, on the next visit', () => {
    learnersProgress().update('neither', (before) => ({
      ...before,
      answers: { retry: [{ answer: { kind: 'predict', option: 'one' }, right: false, hints: 2 }] },
    }));
    show(<Quiz key="quiz" />);
    expect(question('retry').dataset.state).toBe('wrong');
    expect(question('retry').textContent).toContain('Not quite.');
    expect(focused()).not.toBe('Not quite.');
  });
});
