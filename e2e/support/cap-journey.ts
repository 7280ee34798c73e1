// One learner's whole way through the lesson on CAP, which runs in Chromium, Firefox and WebKit.
import { expect } from '@playwright/test';
import { readSolvedPuzzles } from './frame';
import { click, drag, expectInView, expectText, type PortablePage, reveal } from './portable-page';
import { findAttempts, loadQuiz } from './responses';

const OPENING = '[data-part=opening]';
const PLAYGROUND = '[data-part=playground-box]';
const QUIZ = '[data-part=quiz]';

const expectTone = (page: PortablePage, box: string, tone: 'success' | 'failure') =>
  expectText(page, `${box} [data-part=panel][data-tone=${tone}]`);

async function searchFor(page: PortablePage, query: string): Promise<void> {
  await click(page, 'button[aria-label=Search]');
  await expectText(page, 'dialog input:focus');
  for (const key of query) await page.keyboard.press(key);
}

/** Cuts B off, which wins, and then drags the cut until it comes too late. */
async function playOpening(page: PortablePage): Promise<void> {
  await click(page, `${OPENING} button`, 'Partition');
  await click(page, `${OPENING} [data-target=B]`);
  await expectText(page, `${OPENING} [data-part=headline]`, 'You win');
  await drag(page, `${OPENING} [data-handle=from]`, 450);
  await expectText(page, `${OPENING} [data-part=headline]`, 'Not yet');
  await click(page, `${OPENING} button`, 'Undo');
  await expectText(page, `${OPENING} [data-part=headline]`, 'You win');
}

async function followLinks(page: PortablePage): Promise<void> {
  // The second visit to the quiz follows a link to the address that the page already has.
  for (const id of ['the-statement', 'the-quiz', 'the-quiz']) {
    await click(page, `main :is(header, [data-part=outline]) a[href="#${id}"]`);
    await expectInView(page, `#${id}`);
  }

  await click(page, 'main a', 'numbers its requests');
  await expectInView(page, '[open] > summary', 'Two withdrawals at once need an order');
  await click(page, '[open] a', 'elect a new leader');
  await expectInView(page, 'h1', 'Raft');
  await page.goBack();
  await expectInView(page, '[open] a', 'elect a new leader');
  await page.goBack();
  await expectInView(page, 'main a', 'numbers its requests');

  await click(page, 'main a', 'waits for a second replica');
  await expectInView(page, 'h1', 'PACELC');
  await page.goBack();
  await expectInView(page, 'main a', 'waits for a second replica');

  for (const hash of ['#the-statement', '']) {
    // In Firefox, Playwright's `goBack` never returns from a step to an address without an anchor.
    await page.evaluate('history.back()');
    await expect.poll(() => page.evaluate('location.hash')).toBe(hash);
  }
  await expectInView(page, 'h1', 'The CAP theorem');
}

async function solveOtherPuzzles(page: PortablePage): Promise<void> {
  await reveal(page, '#puzzle-answer-bob');
  await click(page, '#puzzle-answer-bob button', 'Pay Bob');
  await expectTone(page, '#puzzle-answer-bob', 'failure');
  await click(page, '#puzzle-answer-bob button', 'It can’t be done');
  await expectTone(page, '#puzzle-answer-bob', 'success');

  await reveal(page, '#puzzle-count-approvals');
  await click(page, '#puzzle-count-approvals button', '2 of 3');
  await expectTone(page, '#puzzle-count-approvals', 'success');

  await reveal(page, '#puzzle-majority');
  const solved = (await readSolvedPuzzles('cap')).find(({ puzzle }) => puzzle.id === 'majority');
  for (const move of solved?.moves ?? []) await click(page, `#puzzle-majority [data-move="${move}"]`);
  await expectTone(page, '#puzzle-majority', 'success');
}

async function explainRequest(page: PortablePage): Promise<void> {
  await reveal(page, PLAYGROUND);
  await click(page, `${PLAYGROUND} button`, 'Both');
  await click(page, `${PLAYGROUND} button`, 'Cut B off');
  await click(page, `${PLAYGROUND} button[aria-label="Run faster"]`);
  await expectText(page, `${PLAYGROUND} [data-part=question]`, 'You guessed right');
  await click(page, `${PLAYGROUND} button`, 'See why');
  await expectText(page, `${PLAYGROUND} [data-part=why-text]`);
}

/** A press on the track moves the slider to its middle, which is below the key. */
async function findBreakingPoint(page: PortablePage, key: number): Promise<void> {
  const slider = `${QUIZ} input[type=range]`;
  await click(page, slider);
  const readValue = async () => Number(await page.evaluate(`document.querySelector('${slider}').value`));
  await page.evaluate(`document.querySelector('${slider}').focus()`);
  while ((await readValue()) < key) await page.keyboard.press('ArrowRight');
  await click(page, '[data-part=commit]');
  await expectTone(page, QUIZ, 'success');
}

/** Reads on from the playground, and follows the large buttons to the result. */
async function answerQuiz(page: PortablePage): Promise<void> {
  await reveal(page, `section:has(> ${PLAYGROUND}) + section > ${QUIZ}`);
  for (const question of await loadQuiz('cap')) {
    await expectText(page, `${QUIZ} [data-step=${question.id}] [data-part=panel]`);
    if (question.kind === 'breaking-point') await findBreakingPoint(page, question.key);
    else
      for (const [i, { response }] of findAttempts(question, 0).entries()) {
        if (i > 0) await click(page, `${QUIZ} button`, 'Next case');
        await click(page, `${QUIZ} [data-option=${response}]`);
        await expectTone(page, QUIZ, 'success');
      }
    await click(page, '[data-part=next-step]');
  }
  await expectInView(page, '[data-part=quiz-result]');
  await reveal(page, 'a[rel=next]');
  await expectInView(page, '[data-part=lesson-end]', 'You have finished this lesson.');
}

/** Goes from the home page to the lesson's end, reloads, opens the next lesson, and searches. */
export async function finishCapLesson(page: PortablePage, baseUrl: string): Promise<void> {
  await page.goto(baseUrl);
  await expectText(page, 'html[data-hydrated]');
  await searchFor(page, 'brewer');
  await click(page, 'dialog a[href*="learn/cap/"]', 'The CAP theorem');
  await expectInView(page, 'h1', 'The CAP theorem');

  await playOpening(page);
  await followLinks(page);
  await solveOtherPuzzles(page);
  await explainRequest(page);
  await answerQuiz(page);

  await page.reload();
  await expectText(page, 'html[data-hydrated]');
  await expectInView(page, '[data-part=quiz-result]');
  await expectText(page, '[data-part=lesson-end]', 'You have finished this lesson.');
  await expectInView(page, 'a[rel=next]');
  await click(page, 'a[rel=next]');
  await expectInView(page, 'h1', 'PACELC');

  await searchFor(page, 'tombstone');
  await click(page, 'dialog a[href$="glossary/#tombstone"]');
  await expectInView(page, '#tombstone');
  expect(await page.evaluate('document.title')).toBe('Glossary · Faultline');
}
