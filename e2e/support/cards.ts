import type { Locator } from '@playwright/test';
import { COMMIT } from '../../src/course/cards/briefs/arrangement';
import type { Brief } from '../../src/course/schema/puzzle';
import { button, getByPart } from './actions';
import { expect, type Page } from './fixtures';
import { pointerDriver } from './input-driver';

/** A page with one brief, or the frame of a brief in an article. */
type Scope = Page | Locator;
const getPage = (scope: Scope) => ('page' in scope ? scope.page() : scope);

export const card = (scope: Scope, id: string) => scope.locator(`[data-card="${id}"]`);

export const readOrder = (scope: Scope, flowIndex = 0): Promise<string[]> =>
  getByPart(scope, 'flow')
    .nth(flowIndex)
    .locator('[data-card]')
    .evaluateAll((cards) => cards.map((element) => element.getAttribute('data-card') ?? ''));

/** Attacks the design on the board, and skips to the verdict. */
export async function attack(scope: Scope, input = pointerDriver(getPage(scope))): Promise<void> {
  await input.press(button(scope, 'Attack'));
  // Until the search has found an attack, there is nothing to skip.
  await expect(getByPart(scope, 'design-stage')).toBeVisible();
  // By key, because the replay may end first, and a click would then wait for the button for ever.
  await button(scope, 'Skip to the result').press('Enter');
  await expect(getByPart(scope, 'headline')).toBeVisible();
}

/** Attacks a brief's first design, and opens the tray. */
export async function openTray(scope: Scope, input = pointerDriver(getPage(scope))): Promise<void> {
  await attack(scope, input);
  await expect(getByPart(scope, 'headline')).toContainText('Not yet');
  await input.press(button(scope, 'Change the cards'));
}

/** Builds a design with buttons only. The brief's editable flows must come first. */
export async function buildDesign(
  scope: Scope,
  design: string,
  input = pointerDriver(getPage(scope)),
): Promise<void> {
  await openTray(scope, input);
  const face = (id: string) => card(scope, id).getByRole('button').first();
  for (const [flow, wanted] of design
    .split('/')
    .map((order) => order.split(' '))
    .entries()) {
    const start = await readOrder(scope, flow);
    for (const id of start) if (!wanted.includes(id)) await input.press(button(card(scope, id), /^Remove/));
    for (const id of wanted) if (![...start, COMMIT].includes(id)) await input.press(face(id));
    for (const [index, id] of wanted.entries())
      while ((await readOrder(scope, flow)).indexOf(id) > index) {
        if ((await face(id).getAttribute('aria-expanded')) === 'false') await input.press(face(id));
        await input.press(button(scope, 'Move up'));
      }
  }
}

/** Builds a design that holds, attacks it, and gives the right reason. */
export async function solveBrief(
  scope: Scope,
  { reasons }: Brief,
  design: string,
  input = pointerDriver(getPage(scope)),
  visit: (state: string) => Promise<void> = async () => {},
): Promise<void> {
  await buildDesign(scope, design, input);
  await visit('with the right cards');
  await attack(scope, input);
  await visit('after part 1');
  await input.press(button(scope, 'Go to part 2'));
  await visit('in part 2');
  await input.press(
    scope.getByRole('button', { name: reasons.find(({ rebuttal }) => !rebuttal)?.text ?? '' }),
  );
  await expect(getByPart(scope, 'headline')).toContainText('You win');
}
