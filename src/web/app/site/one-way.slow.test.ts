// @vitest-environment happy-dom
/** A learner who reads down each lesson, and presses every large button on the way, misses nothing. */
import { existsSync, readFileSync } from 'node:fs';
import { act } from 'react';
import { expect, test } from 'vitest';
import { PLAYGROUND_ANCHOR } from '#/course/heading-id';
import { readCourse } from '#/course/node/read-course';
import { listPlacedIds } from '#/course/puzzles/placed-puzzles';
import type { LessonData } from '#/course/schema/lesson';
import buttonStyles from '#/web/ui/buttons/Button.module.css';
import { click, findButton, getElement, setInputValue } from '#/web/ui/render.fixture';
import { openSite } from './site.fixture';

const PARTS =
  '[data-part=article-puzzle], [id^=explanation-], [data-part=playground-box], [data-step], [data-part=quiz-result], [data-part=recap], [data-part=fold]';
const LARGE_BUTTON = `.${buttonStyles.primary}`;
const NEXT_CARD = 'a[rel=next]';
/** Only catches a way that goes in circles. */
const MAX_STEPS = 100;

/** Returns the first part or large button after the start of an element. */
function readOn(place: Element): HTMLElement {
  const elements = [...document.querySelectorAll<HTMLElement>('main *')];
  const next = elements
    .slice(elements.indexOf(place as HTMLElement) + 1)
    // A brief's large button only tests the design.
    .filter((element) => !element.closest('[data-kind=brief]'))
    .find((element) => element.matches(`${PARTS}, ${LARGE_BUTTON}, ${NEXT_CARD}`));
  if (!next) throw new Error('The page ends without a way on.');
  return next;
}

/** Gives the first answer, right or wrong, or has it shown, until the question's large button leads on. */
function answer(question: HTMLElement): void {
  for (let i = 0; i < MAX_STEPS && !question.querySelector(`${LARGE_BUTTON}[data-part=next-step]`); i++) {
    // A breaking point takes an answer only once its slider has moved.
    if (question.querySelector('[data-part=commit][aria-disabled=true]')) {
      const slider = getElement<HTMLInputElement>('input[type=range]', question);
      setInputValue(slider, slider.value === slider.max ? slider.min : slider.max, 'input', 'change');
    }
    const control =
      question.querySelector(LARGE_BUTTON) ??
      findButton('Show me', question) ??
      getElement('[data-option]:not([aria-disabled=true])', question);
    // An option in a drawing has no `click` method.
    act(() => void control.dispatchEvent(new MouseEvent('click', { bubbles: true })));
  }
}

/** Goes as far as the next lesson's card, and names the parts on the way. A button leads to where it puts the focus. */
function walkLesson(): (string | undefined)[] {
  const names = [];
  let place = getElement('main h1');
  for (let i = 0; i < MAX_STEPS && !place.matches(NEXT_CARD); i++) {
    if (place.matches(PARTS)) names.push(place.dataset.step ?? (place.id || place.dataset.part));
    if (place.dataset.step) answer(place);
    // After a miss, the result leads back to that question.
    if (place.matches(LARGE_BUTTON) && !place.textContent.startsWith('Retry the')) {
      click(place);
      place = document.activeElement as HTMLElement;
    } else place = readOn(place);
  }
  return names;
}

const { slugs } = readCourse('.');

test.each(slugs)(
  'the outline and the large buttons of %s lead through every part to the next lesson',
  async (slug) => {
    const { quiz }: LessonData = await import(`../../../../lessons/${slug}/lesson.ts`);
    const [mainPath = ''] = readFileSync(`lessons/${slug}/lesson.mdx`, 'utf8').split('<Recap');
    const playground = existsSync(`lessons/${slug}/playground.ts`) ? [PLAYGROUND_ANCHOR] : [];
    await openSite(`/learn/${slug}/`);
    const listTargets = (entry: string) =>
      [...document.querySelectorAll<HTMLAnchorElement>(`[data-part=outline] ${entry} > a`)].map(
        ({ hash }) => document.getElementById(decodeURIComponent(hash.slice(1)))?.id,
      );
    expect(listTargets('li')).not.toContain(undefined);
    expect(listTargets('[data-status=open]')).toEqual([
      ...listPlacedIds(mainPath).map((id) => `puzzle-${id}`),
      ...playground,
      'the-quiz',
    ]);
    expect(walkLesson()).toEqual([
      ...listPlacedIds(mainPath).flatMap((id) => [`puzzle-${id}`, `explanation-${id}`]),
      'recap',
      ...playground,
      ...quiz.map(({ id }) => id),
      'quiz-result',
    ]);
    const next = slugs[slugs.indexOf(slug) + 1];
    const cards = [...document.querySelectorAll<HTMLAnchorElement>(NEXT_CARD)];
    const nextPath = next ? `/learn/${next}/` : '/course/summary/';
    expect(cards.map(({ pathname }) => pathname)).toEqual([
      slug === 'network-is-homogeneous' ? '/incidents/' : nextPath,
    ]);
  },
);
