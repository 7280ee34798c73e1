// @vitest-environment happy-dom
import { Storage } from 'happy-dom';
import { expect, test } from 'vitest';

test("a test with a DOM gets the page's storage and navigator, not Node's", () => {
  expect(localStorage).toBeInstanceOf(Storage);
  expect(sessionStorage).toBeInstanceOf(Storage);
  expect(navigator.userAgent).toContain('HappyDOM');
});
