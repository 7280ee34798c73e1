// Pointer and keyboard implementations of one interface, so that a journey can run with either. The pointer
// clicks only what is visible, and the keyboard moves focus only with Tab.
import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';

export type InputDriver = {
  /** Activates a button or checkbox. */
  press(target: Locator): Promise<void>;
  /** Selects a radio button. */
  selectRadio(radio: Locator): Promise<void>;
  /** Opens a menu and selects an item. `label` is the source of a regular expression. */
  selectMenuItem(button: Locator, label: string): Promise<void>;
  /** Moves a slider to its maximum. */
  maximize(slider: Locator): Promise<void>;
  /** Moves a slider by one step or to its minimum, with the keyboard. */
  pressKey(slider: Locator, key: 'ArrowRight' | 'Home'): Promise<void>;
  /** Seeks to the end of a run. */
  seekToEnd(playhead: Locator): Promise<void>;
};

/** Finds an item of the open menu. */
export function findMenuItem(page: Page | FrameLocator, text: string): Locator {
  const name = new RegExp(`^${text}$`);
  return page.getByRole('menuitem', { name }).or(page.getByRole('menuitemcheckbox', { name }));
}

export function pointerDriver(page: Page | FrameLocator): InputDriver {
  return {
    press: (target) => target.click(),
    // The styled control covers the native input.
    selectRadio: (radio) => radio.check({ force: true }),
    async selectMenuItem(button, label) {
      await button.click();
      await findMenuItem(page, label).click();
    },
    async maximize(slider) {
      await slider.scrollIntoViewIfNeeded();
      const box = await slider.boundingBox();
      if (!box) throw new Error('The slider has no bounding box.');
      await slider.click({ position: { x: box.width - 2, y: box.height / 2 } });
    },
    pressKey: (slider, key) => slider.press(key),
    seekToEnd: (playhead) => playhead.press('End'),
  };
}

const MAX_ATTEMPTS = 60;

/** Returns the Tab direction and a lower bound on the number of stops to the target. Runs in the page. */
function planTabs(elements: Element[]): { key: string; stops: number } | null {
  const active = document.activeElement ?? document.body;
  const [target] = elements;
  if (!target || elements.includes(active)) return null;
  const precedesActive = active.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING;
  const isBackward = Boolean(precedesActive) && !active.contains(target);
  const focusables = [
    ...document.querySelectorAll('a[href], button, input, select, summary, [tabindex="0"]'),
  ];
  const hasPosition = (element: Node, other: Node, position: number) =>
    Boolean(element.compareDocumentPosition(other) & position);
  const tabStopsBetween = focusables.filter((element) => {
    if (
      !(element instanceof HTMLElement) ||
      element.tabIndex < 0 ||
      element.matches('[type=radio], :disabled')
    )
      return false;
    if (!element.checkVisibility({ visibilityProperty: true })) return false;
    const [first, last] = isBackward ? [target, active] : [active, target];
    const followsFirst =
      first === document.body || hasPosition(first, element, Node.DOCUMENT_POSITION_FOLLOWING);
    return followsFirst && hasPosition(last, element, Node.DOCUMENT_POSITION_PRECEDING);
  });
  return {
    key: isBackward ? 'Shift+Tab' : 'Tab',
    stops: Math.max(1, Math.floor(tabStopsBetween.length * 0.8)),
  };
}

export function keyboardDriver(page: Page): InputDriver {
  const { keyboard: keys } = page;

  const isFocused = (target: Locator) =>
    target.evaluateAll((elements) => elements.some((element) => element === document.activeElement));

  /** Presses Tab or Shift+Tab until one of the target's elements has focus. */
  async function tabTo(target: Locator): Promise<void> {
    await expect(target.first()).toBeAttached();
    for (let i = 0; i < MAX_ATTEMPTS; i++) {
      const plan = await target.evaluateAll(planTabs);
      if (plan === null) return;
      for (let stop = 0; stop < plan.stops; stop++) await keys.press(plan.key);
    }
    throw new Error(`Tab does not reach ${target}.`);
  }

  return {
    async press(target) {
      await tabTo(target);
      await keys.press((await target.getAttribute('type')) === 'checkbox' ? 'Space' : 'Enter');
    },
    async selectRadio(radio) {
      const group = radio.locator('xpath=ancestor::fieldset[1]').getByRole('radio');
      // A radio group is one tab stop. Arrow keys move within it.
      await tabTo(group);
      await keys.press('Space');
      for (let i = await group.count(); i > 0 && !(await radio.isChecked()); i--)
        await keys.press('ArrowDown');
      await expect(radio).toBeChecked();
    },
    async selectMenuItem(button, label) {
      await tabTo(button);
      await keys.press('Enter');
      const item = findMenuItem(page, label);
      await expect(item).toBeVisible();
      for (let i = 0; i < 24 && !(await isFocused(item)); i++) await keys.press('ArrowDown');
      await expect(item).toBeFocused();
      await keys.press('Enter');
    },
    async maximize(slider) {
      await tabTo(slider);
      await keys.press('End');
    },
    async pressKey(slider, key) {
      await tabTo(slider);
      await keys.press(key);
    },
    async seekToEnd(playhead) {
      await tabTo(playhead);
      await keys.press('End');
    },
  };
}
