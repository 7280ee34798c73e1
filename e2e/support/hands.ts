// Two ways to use a page, a pointer and a keyboard, behind one set of verbs, so that one path can be walked by both.
// By pointer nothing is pressed that cannot be seen and reached; by keyboard nothing is focused but with Tab.
import { expect, type Locator, type Page } from '@playwright/test';

export type Hands = {
  /** Presses a button, or ticks a box. */
  press(target: Locator): Promise<void>;
  /** Chooses one of several in a group of radio buttons. */
  pick(radio: Locator): Promise<void>;
  /** Opens a menu and presses one of its lines. */
  choose(button: Locator, line: string): Promise<void>;
  /** Takes a message off its link. */
  drop(message: Locator): Promise<void>;
  /** Moves a slider to its end. */
  end(slider: Locator): Promise<void>;
  /** Goes to the last moment of a run. */
  last(time: Locator): Promise<void>;
  /** Goes from a part of the text to its run in the figure. */
  toFigure(from: Locator): Promise<void>;
};

/** A line of the open menu; its letter may stand behind its words. */
function lineOf(page: Page, words: string): Locator {
  const name = new RegExp(`^${words}( [A-Z])?$`);
  return page.getByRole('menuitem', { name }).or(page.getByRole('menuitemcheckbox', { name }));
}

export function pointer(page: Page): Hands {
  /**
   * The middle of what can be seen already. Playwright's own `hover` and `click` scroll first, in Firefox also where
   * nothing has to be: that takes a wide section over a figure that stays in sight by itself.
   */
  async function middleOf(target: Locator): Promise<{ x: number; y: number }> {
    await expect(target).toBeInViewport({ ratio: 1 });
    const box = await target.boundingBox();
    if (!box) throw new Error('It has no place in the picture.');
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  }

  return {
    press: (target) => target.click(),
    // The box one sees is drawn over the native one, which is as large but cannot be hit.
    pick: (radio) => radio.check({ force: true }),
    async choose(button, line) {
      const { x, y } = await middleOf(button);
      await page.mouse.click(x, y);
      await lineOf(page, line).click();
    },
    async drop(message) {
      const { x, y } = await middleOf(message);
      await page.mouse.move(x, y);
      await page.mouse.down();
      await page.mouse.move(x, y + 40);
      await page.mouse.move(x, y + 80);
      await page.mouse.up();
    },
    async end(slider) {
      await slider.scrollIntoViewIfNeeded();
      const box = await slider.boundingBox();
      if (!box) throw new Error('The slider is not in sight.');
      await slider.click({ position: { x: box.width - 2, y: box.height / 2 } });
    },
    // The slider of time lies under the lanes, where a pointer takes hold of the picture instead.
    last: (time) => time.press('End'),
    toFigure: async () => {},
  };
}

const MOST_ROUNDS = 60;

/** Which way to go with Tab, and about how many stops: never more than there are. Runs in the page. */
function wayTo(elements: Element[]): { key: string; stops: number } | null {
  const at = document.activeElement ?? document.body;
  const [target] = elements;
  if (!target || elements.includes(at)) return null;
  const before = at.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING;
  const back = Boolean(before) && !at.contains(target);
  const all = [...document.querySelectorAll('a[href], button, input, select, summary, [tabindex="0"]')];
  const lies = (one: Node, other: Node, how: number) => Boolean(one.compareDocumentPosition(other) & how);
  const between = all.filter((element) => {
    if (
      !(element instanceof HTMLElement) ||
      element.tabIndex < 0 ||
      element.matches('[type=radio], :disabled')
    )
      return false;
    if (!element.checkVisibility({ visibilityProperty: true })) return false;
    const [first, last] = back ? [target, at] : [at, target];
    const after = first === document.body || lies(first, element, Node.DOCUMENT_POSITION_FOLLOWING);
    return after && lies(last, element, Node.DOCUMENT_POSITION_PRECEDING);
  });
  return { key: back ? 'Shift+Tab' : 'Tab', stops: Math.max(1, Math.floor(between.length * 0.8)) };
}

export function keyboard(page: Page): Hands {
  const { keyboard: keys } = page;

  const focused = (target: Locator) =>
    target.evaluateAll((elements) => elements.some((element) => element === document.activeElement));

  /** Goes to the one, or to any of several, with Tab, or back with Shift and Tab, as one would. */
  async function tabTo(target: Locator): Promise<void> {
    await expect(target.first()).toBeAttached();
    for (let i = 0; i < MOST_ROUNDS; i++) {
      const way = await target.evaluateAll(wayTo);
      if (way === null) return;
      for (let stop = 0; stop < way.stops; stop++) await keys.press(way.key);
    }
    throw new Error(`Tab does not reach ${target}.`);
  }

  return {
    async press(target) {
      await tabTo(target);
      await keys.press((await target.getAttribute('type')) === 'checkbox' ? 'Space' : 'Enter');
    },
    async pick(radio) {
      const group = radio.locator('xpath=ancestor::fieldset[1]').getByRole('radio');
      // One stop for the group: the chosen one, else the first, or the last if one comes from below. Then arrows.
      await tabTo(group);
      await keys.press('Space');
      for (let i = await group.count(); i > 0 && !(await radio.isChecked()); i--)
        await keys.press('ArrowDown');
      await expect(radio).toBeChecked();
    },
    async choose(button, line) {
      await tabTo(button);
      await keys.press('Enter');
      const wanted = lineOf(page, line);
      await expect(wanted).toBeVisible();
      for (let i = 0; i < 12 && !(await focused(wanted)); i++) await keys.press('ArrowDown');
      await expect(wanted).toBeFocused();
      await keys.press('Enter');
    },
    async drop(message) {
      await tabTo(message);
      await keys.press('d');
    },
    async end(slider) {
      await tabTo(slider);
      await keys.press('End');
    },
    async last(time) {
      await tabTo(time);
      await keys.press('End');
    },
    async toFigure(from) {
      const link = from.getByRole('button', { name: 'Go to the figure' });
      await tabTo(link);
      await keys.press('Enter');
      await expect(link).not.toBeFocused();
    },
  };
}
