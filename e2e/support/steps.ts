// The steps of a new user's path, each as a person would take it, in whatever way the hands take hold of things.
import { expect, type Locator, type Page } from '@playwright/test';
import type { Hands } from './hands';

/** The gallery and the lab load every scenario there is, which takes a busy machine its time. */
const STARTS = { timeout: 60_000 };

/** Waits until the page has started: scripts come after the text. Its figures may still wait for somebody. */
export async function started(page: Page): Promise<void> {
  await expect(page.locator('html')).toHaveAttribute('data-ready', '', STARTS);
}

/** Waits until all of the page answers: somebody is there, and so its figures come. */
export async function ready(page: Page): Promise<void> {
  await started(page);
  await page.keyboard.press('Shift');
  await expect(page.locator('html')).toHaveAttribute('data-whole', '', STARTS);
}

export const part = (page: Page, name: string): Locator => page.locator(`[data-part=${name}]`);
/** The one figure of a lesson, whichever run it shows. */
export const lessonFigure = (page: Page): Locator => page.locator('[data-lesson-figure] figure').first();
export const button = (place: Locator | Page, name: string | RegExp): Locator =>
  place.getByRole('button', { name, exact: true });
export const time = (figure: Locator): Locator => figure.getByRole('slider', { name: 'Time', exact: true });
export const result = (figure: Locator): Locator => figure.locator('[data-part=result] p').first();

/** Opens a part of the figure's drawer, and leaves one that is open as it is. */
export async function open(figure: Locator, part: string): Promise<Locator> {
  const opener = figure
    .getByRole('group', { name: 'More about this run' })
    .getByRole('button', { name: part });
  if ((await opener.getAttribute('aria-expanded')) !== 'true') await opener.click();
  return figure.locator('[data-drawer]');
}

/** What is told of a run: the same words must come out wherever the same run is shown at the same moment. */
export async function toldBy(figure: Locator) {
  return {
    moment: await time(figure).getAttribute('aria-valuetext'),
    result: await result(figure).innerText(),
    nodes: await figure.locator('[data-spot=node]').evaluateAll((all) => all.map((n) => n.ariaLabel)),
  };
}

/** Records what the page copies: a browser lets nobody read its clipboard back. */
export async function watchClipboard(page: Page): Promise<() => Promise<string>> {
  await page.addInitScript(() => {
    const { clipboard } = navigator;
    // An empty page, which some browsers open first, has none.
    if (!clipboard) return;
    const write = clipboard.writeText.bind(clipboard);
    clipboard.writeText = async (text: string) => {
      Object.assign(window, { copied: text });
      await write(text);
    };
  });
  return () => page.evaluate(() => (window as unknown as { copied?: string }).copied ?? '');
}

export async function cutTheLinkAtHome(page: Page, hands: Hands): Promise<void> {
  const figure = page.getByRole('figure', { name: 'Are you there?' });
  await hands.press(button(figure, 'Cut the link'));
  // A learns nothing but that nothing came; what became of B it cannot say.
  await expect(figure.getByRole('status')).toHaveText('A hears nothing. Is B down?');
  await expect(button(figure, 'Repair the link')).toBeVisible();
}

export async function betWrongly(page: Page, hands: Hands): Promise<void> {
  const bet = part(page, 'bet');
  await hands.pick(bet.getByRole('radio', { name: 'Not at all' }));
  await hands.press(button(bet, 'Certain'));
  await expect(bet.getByText('Your prediction is locked. You were certain.')).toBeFocused();
  await expect(bet.getByRole('radio', { name: 'Once' })).toBeDisabled();
}

export async function runTheStory(page: Page, hands: Hands): Promise<void> {
  const story = part(page, 'beats').getByRole('region', { name: 'The run, step by step' });
  await hands.press(button(part(page, 'bet'), 'Run it'));
  for (const step of [1, 2, 3, 4]) {
    await expect(story).toContainText(`Step ${step} of 4`);
    // A second press does not wait for the picture.
    if (step < 4) await hands.press(button(story, 'Next'));
  }
  await expect(result(lessonFigure(page))).toHaveText('The card was charged. The browser doesn’t know.');
}

export async function seeWhatWasWrong(page: Page): Promise<void> {
  const reconcile = part(page, 'reconcile');
  await expect(reconcile.getByRole('heading', { name: 'Not quite.' })).toBeVisible();
  await expect(reconcile).toContainText('The card had been charged before the reply was sent.');
}

/** A message of the figure, by what it is called. */
export const message = (figure: Locator, name: string): Locator =>
  figure.locator('[data-spot=message]').and(figure.getByRole('button', { name: new RegExp(`^${name}`) }));

export async function toTheEnd(figure: Locator, hands: Hands): Promise<void> {
  await hands.last(time(figure));
}

export const duplicateTheRequest = (figure: Locator, hands: Hands): Promise<void> =>
  hands.choose(message(figure, 'charge 1 '), 'Duplicate');

/** Takes a figure to a moment, in microseconds, by typing it in. */
export async function goTo(figure: Locator, us: number): Promise<void> {
  await button(figure, 'Go to').click();
  const page = figure.page();
  const field = page.getByLabel(/^Moment/).filter({ visible: true });
  // Typed over what is selected, as a person does: `fill` adds to what a number box holds in Debian's Firefox.
  await field.press('Control+a');
  await page.keyboard.type(String(us / 1000));
  await field.press('Enter');
  await field.press('Escape');
  await expect(field).toBeHidden();
}

export async function openLesson(page: Page, slug: string): Promise<Locator> {
  await page.goto(`learn/${slug}/`);
  await ready(page);
  return lessonFigure(page);
}
