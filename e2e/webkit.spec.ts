// Tests in Safari's engine. The shared fixtures need a Playwright page, which WebKitGTK cannot provide.
import { expect, test } from '@playwright/test';
import { GOLDEN } from '../src/engine/sim/testing/golden.fixture';
import { finishCapLesson } from './support/cap-journey';
import { bundleGoldenRuns } from './support/golden-bundle';
import { click, drag, expectText, reveal } from './support/portable-page';
import { withWebKitPage } from './support/webkit-page';

const LAB = '[data-part=lab]';

test.describe('WebKit', { tag: '@webkit' }, () => {
  test('a learner finishes the lesson on CAP', ({ baseURL }) =>
    withWebKitPage((page) => finishCapLesson(page, baseURL as string)));

  test('each kind of the tour’s screens leads on', ({ baseURL }) =>
    withWebKitPage(async (page) => {
      const goOn = async (title: string) => {
        await click(page, '[data-part=next]');
        await expectText(page, 'h1', title);
      };
      const open = async (id: string) => {
        await page.goto(`${baseURL}tour/${id}`);
        await expectText(page, 'html[data-hydrated]');
      };
      await open('');
      for (const label of ['Pay $10', 'Pay again', 'Could I have known?']) await click(page, 'button', label);
      await goOn('Distributed systems in');
      await goOn('pay twice');
      for (const move of ['deliver charge 1', 'wait', 'deliver charge 2'])
        await click(page, `[data-move^="${move}"]`);
      await goOn('Silence');
      await open('pizzas/');
      await click(page, 'button', 'Open the shop');
      await click(page, 'label', 'Safe key');
      await goOn('Retry, but make it safe');
      await goOn('Hungry in Sydney');
      await click(page, 'button', 'Latency is zero');
      await goOn('Dinner for nine');
      await open('fix-the-shop/');
      await click(page, '[data-part=strip]');
      await expectText(page, '[data-part=why-text]');
      await click(page, 'nav a', 'Skip');
      await expectText(page, 'h1', 'To recover');
      await goOn('on one page');
    }));

  test('a resting mouse drags an arrow’s head', ({ baseURL }) =>
    withWebKitPage(async (page) => {
      await page.goto(`${baseURL}play/pay-in-silence/`);
      const head = '[data-head^=receipt]';
      const { x, y } = await reveal(page, head);
      await page.mouse.move(x, y);
      await expectText(page, '[data-part=lane-hint]', 'Drag');
      await drag(page, head, 520);
      await expectText(page, '[data-part=fault-bar]', 'late');
      await expectText(page, '[data-part=headline]', 'You win');
    }));

  test('a slider changes an embed’s result', ({ baseURL }) =>
    withWebKitPage(async (page) => {
      await page.goto(`${baseURL}embed/network-is-reliable/`);
      await click(page, `${LAB} [aria-label="Skip to the result"]`);
      await expectText(page, `${LAB} [data-part=promises]`, '8 pizzas');
      await click(page, `${LAB} [data-part=controls] input[type=range]`);
      await page.keyboard.press('Home');
      await expectText(page, `${LAB} [data-part=feedback]`, '6 pizzas');
    }));

  test('computes the same digests as Node', () =>
    withWebKitPage(async (page) => {
      const code = await bundleGoldenRuns();
      expect(await page.evaluate(`(() => { ${code}\nreturn golden.goldenDigests(); })()`)).toEqual(GOLDEN);
    }));
});
