// A link that was copied from a run opens with that run: what is painted from the first frame on says nothing of any other.
import { expect, type Page, test } from './support/fixtures';
import { pointer } from './support/hands';
import { button, lessonFigure, ready, result, time, watchClipboard } from './support/steps';

interface Painted {
  /** What each frame said, in order; frames that say the same are one. */
  readonly says: string[];
  /** What each control in sight was set to. */
  readonly set: string[];
}

/** Notes in each frame what a reader sees of a run. Before the styles are there, nothing is painted. */
function watchFrames(): void {
  const painted = { says: [] as string[], set: [] as string[] };
  Object.assign(window, { painted });
  const isSeen = (one: Element) =>
    one.checkVisibility({ visibilityProperty: true, opacityProperty: true, contentVisibilityAuto: true });
  const note = (all: string[], now: string) => {
    if (now !== '' && now !== all.at(-1)) all.push(now);
  };
  const look = () => {
    requestAnimationFrame(look);
    if (!document.body || getComputedStyle(document.body).getPropertyValue('--paper') === '') return;
    const seen = (what: string) => [...document.querySelectorAll(`main :is(${what})`)].filter(isSeen);
    const results = seen('[data-part=result] p').map(({ textContent }) => textContent);
    note(painted.says, results.join(' | '));
    const controls = seen('[data-part=front] input, select').map((one) => (one as HTMLInputElement).value);
    note(painted.set, controls.join(' '));
  };
  requestAnimationFrame(look);
}

interface Copied {
  readonly text: string;
  /** What the run had come to when it was copied. */
  readonly says: string;
}

/** Moves the first slider of a lesson's figure, runs that to its end, and copies it. */
async function copyRun(page: Page, slug: string, what: 'Copy link' | 'Copy embed code'): Promise<Copied> {
  const copied = await watchClipboard(page);
  await page.goto(`learn/${slug}/`);
  await ready(page);
  const figure = lessonFigure(page);
  const untouched = await result(figure).innerText();
  await figure.getByRole('group', { name: 'Make it fail' }).getByRole('slider').first().press('End');
  await time(figure).press('End');
  await expect(result(figure)).not.toHaveText(untouched);
  await pointer(page).choose(button(figure, 'Share'), what);
  await expect.poll(copied).toContain('#s=v1.');
  return { text: await copied(), says: await result(figure).innerText() };
}

/** What a page of its own paints from its first frame on, until the run is there. */
async function paintedAt(page: Page, address: string, says: string): Promise<Painted> {
  const fresh = await page.context().newPage();
  await fresh.addInitScript(watchFrames);
  await fresh.goto(address);
  await ready(fresh);
  await expect(result(fresh.getByRole('figure').first())).toHaveText(says);
  const painted = await fresh.evaluate(() => (window as unknown as { painted: Painted }).painted);
  await fresh.close();
  return painted;
}

test('the run of a lesson opens in the lab, and nothing else is painted before it', async ({ page }) => {
  for (const slug of ['neither', 'clocks']) {
    const { text, says } = await copyRun(page, slug, 'Copy link');
    const painted = await paintedAt(page, text, says);
    expect(painted.says).toEqual([says]);
    expect(painted.set).toHaveLength(1);
  }
});

test('a run in a frame opens, and nothing else is painted before it', async ({ page }) => {
  const { text, says } = await copyRun(page, 'neither', 'Copy embed code');
  const painted = await paintedAt(page, /src="([^"]+)"/.exec(text)?.[1] ?? '', says);
  expect(painted.says).toEqual([says]);
  expect(painted.set).toHaveLength(1);
});

test('who looks at each frame sees an untouched scenario that is shown first', async ({ page }) => {
  const { text, says } = await copyRun(page, 'neither', 'Copy link');
  // The page as it would be if it didn't hide what the server has drawn.
  await page.context().route('**/*.css', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll('[data-sent]', '[data-none]') });
  });
  const painted = await paintedAt(page, text, says);
  expect(painted.says.length).toBeGreaterThan(1);
  expect(painted.says.at(-1)).toBe(says);
});
