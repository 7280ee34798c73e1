import type { Page } from './fixtures';

/** Opens `url` in a frame of another site, as a course platform does. */
export async function openFramed(page: Page, url: string, attributes = '') {
  // Any real document will do, because a browser may keep a routed one from framing a loopback address.
  await page.goto(new URL('/', url.replace('127.0.0.1', 'localhost')).href);
  await page.evaluate((html) => {
    document.body.append(document.createRange().createContextualFragment(html));
  }, `<iframe src="${url}" width="1000" height="700" ${attributes}></iframe>`);
  return page.frameLocator('iframe');
}
