import { BEGIN, COMMIT } from '../../src/course/briefs/arrangement';
import { button, getByPart } from './actions';
import { expect, type Page } from './fixtures';
import { pointerDriver } from './input-driver';

export const card = (page: Page, id: string) => page.locator(`[data-card="${id}"]`);

export const readOrder = (page: Page, flowIndex = 0): Promise<string[]> =>
  getByPart(page, 'flow')
    .nth(flowIndex)
    .locator('[data-card]')
    .evaluateAll((cards) => cards.map((element) => element.getAttribute('data-card') ?? ''));

/** Attacks a brief's first design, and opens the tray. */
export async function openTray(page: Page, input = pointerDriver(page)): Promise<void> {
  await input.press(button(page, 'Attack'));
  await expect(getByPart(page, 'headline')).toContainText('Not yet');
  await input.press(button(page, 'Change the cards'));
}

/** Builds a design with buttons only, and attacks it. The brief's editable flows must come first. */
export async function solveBrief(page: Page, design: string, input = pointerDriver(page)): Promise<void> {
  await openTray(page, input);
  const face = (id: string) => card(page, id).getByRole('button').first();
  for (const [flow, wanted] of design
    .split('/')
    .map((order) => order.split(' '))
    .entries()) {
    const start = await readOrder(page, flow);
    for (const id of start) if (!wanted.includes(id)) await input.press(button(card(page, id), /^Remove/));
    for (const id of wanted) if (![...start, BEGIN, COMMIT].includes(id)) await input.press(face(id));
    if (wanted.includes(BEGIN)) await input.press(face(BEGIN));
    for (const [index, id] of wanted.entries())
      while ((await readOrder(page, flow)).indexOf(id) > index) {
        if ((await face(id).getAttribute('aria-expanded')) === 'false') await input.press(face(id));
        await input.press(button(page, 'Move up'));
      }
  }
  await input.press(button(page, 'Attack'));
  await expect(getByPart(page, 'headline')).toContainText('It holds');
}
