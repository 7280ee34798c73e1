// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { encodeDesign } from '#/course/designs/design-link.fixture';
import { findButton } from '#/web/ui/render.fixture';
import { getProgress, openSite, readMain, readTitle } from './site.fixture';

const CARDS = encodeDesign({
  name: '<b>Checkout</b>',
  design: {
    parts: { app: 'service' },
    flows: [{ name: 'book', service: 'app', on: 'request', steps: [{ read: 'seat' }] }],
    promises: [],
  },
});
const DAMAGED = 'The link is cut short or damaged';

const listLinks = () =>
  [...document.querySelectorAll<HTMLAnchorElement>('main a')].map(({ pathname }) => pathname);

test.each(['/design/', '/design/#main', '/exercises/design/'])(
  '%s leads to “Your system”, and offers nothing to a learner without designs',
  async (address) => {
    await openSite(address);
    expect(readTitle()).toBe('The design editor is retired');
    expect(listLinks()).toContain('/system/');
    expect(readMain()).not.toContain(DAMAGED);
    expect(findButton('Download')).toBeFalsy();
  },
);

test.each([
  ['the editor', `/design/#cards=${CARDS}`],
  ['a dare', `/dare/#cards=${CARDS}&own&attack=request.0`],
])('shows the cards in a link to %s as text, and saves nothing', async (_, address) => {
  await openSite(address);
  await expect.poll(readMain).toContain('Read seat');
  expect(readMain()).toContain('<b>Checkout</b>');
  expect(readTitle()).toBe('The design editor is retired');
  expect(listLinks()).toContain('/system/');
  expect(getProgress().designs).toEqual([]);
});

test.each([
  '/design/#design=check+begin+set+ticket+commit+thank&brief=last-pizza',
  '/design/#brief=last-pizza',
])('shows the cards of %s, and leads to today’s puzzle', async (address) => {
  await openSite(address);
  await expect.poll(readMain).toContain('Reply “ok”');
  expect(listLinks()).toContain('/play/last-pizza/');
});

test.each(['/design/', '/dare/'])('%s names the successor of a replaced brief', async (path) => {
  await openSite(`${path}#design=begin+check+ticket+swap+commit+thank&brief=last-seat`);
  await expect.poll(readMain).toMatch(/no longer in the course\. Build the design again in the puzzle “.+”/);
});

test.each([
  ['/design/', `cards=${CARDS.slice(0, -9)}`],
  ['/dare/', `cards=${CARDS.slice(0, -9)}`],
  ['/design/', 'cards='],
  ['/design/', 'design=__proto__&brief=last-pizza'],
  ['/design/', 'design=check&brief=last-piz'],
  ['/design/', 'brief=last-pizza&desi'],
])('says that the link %s#%s is damaged', async (path, fragment) => {
  await openSite(`${path}#${fragment}`);
  await expect.poll(readMain).toContain(DAMAGED);
  expect(readMain()).not.toContain('These are the cards');
});
