// Asks axe about the page that is open. It leaves out frames: no page that we look at has any.
// Playwright's wrapper for axe sends the library twice for each look, and brings back a report on every element that passed.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import type Axe from 'axe-core';

declare const axe: typeof Axe;

const library = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** One sentence for each element that breaks a rule. `within` is a selector, and axe throws if nothing fits it. */
export async function violationsIn(page: Page, options: Axe.RunOptions, within?: string): Promise<string[]> {
  if (await page.evaluate(() => typeof axe === 'undefined')) await page.evaluate(`${library}; undefined`);
  return page.evaluate(
    async ([options, within]) => {
      const { violations } = await axe.run(within ?? document, { ...options, resultTypes: ['violations'] });
      return violations.flatMap(({ id, help, nodes }) =>
        nodes.map(({ target }) => `${id}: ${help} (${target.join(' ')})`),
      );
    },
    [options, within] as const,
  );
}
