/** Ties sentences that were once false to the claims that simulate them. `lab verify` checks the claims. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import type { LessonData } from '../schema/lesson';

it.each([
  { page: 'sagas', lesson: 'sagas', id: 'last-step-reached' },
  { page: 'retries', lesson: 'cascading', id: 'backoff-is-not-enough' },
  { page: 'lamport', lesson: 'lamport', id: 'maximum-before-stamp' },
  { page: 'cap', lesson: 'cap', id: 'error-without-partition' },
])('the page of $page has the words of the claim $id', async ({ page, lesson, id }) => {
  const { claims }: LessonData = await import(pathToFileURL(resolve('lessons', lesson, 'lesson.ts')).href);
  const text = readFileSync(resolve('lessons', page, 'lesson.mdx'), 'utf8').replaceAll('*', '');
  expect(claims.filter((claim) => claim.id === id && text.includes(claim.text))).toHaveLength(1);
});
