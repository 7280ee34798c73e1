import { expect, it } from 'vitest';
import { Browser, hearAll } from '../progress/browser.fixture';
import { type Checklist, emptyCall, emptyChecklist, joined, MOST_CALLS } from './checklist-state';
import { markdownOf } from './to-do';

const named = (name: string, ...no: readonly string[]) => ({
  name,
  answers: Object.fromEntries(no.map((id) => [id, 'no' as const])),
});
const listOf = (at: number, ...calls: Checklist['calls']): Checklist => ({ calls, own: '', at });

it('two tabs add to each other’s work', async () => {
  const browser = new Browser();
  const [one, other] = [await browser.open(), await browser.open()];
  one.changeChecklist((list) => ({ ...list, calls: [named('Payments')] }));
  await hearAll([one, other]);
  other.changeChecklist((list) => ({ ...list, own: 'Who gets the alarm?' }));
  await hearAll([one, other]);
  expect(one.store.getState().progress.checklist).toMatchObject({
    calls: [{ name: 'Payments' }],
    own: 'Who gets the alarm?',
  });
});

it('goes along in a file, which takes nothing away', async () => {
  const [work, home] = [await new Browser().open(), await new Browser().open()];
  home.changeChecklist((list) => ({ ...list, calls: [named('Mail')] }));
  work.changeChecklist((list) => ({ ...list, calls: [named('Payments', 'timeouts')] }));
  await home.imported(work.exported());
  const names = home.store.getState().progress.checklist.calls.map(({ name }) => name);
  expect(new Set(names)).toEqual(new Set(['Mail', 'Payments']));
  home.forget();
  expect(home.store.getState().progress.checklist).toEqual(emptyChecklist);
});

it('keeps the later of two answers, and only as many calls as there is room for', () => {
  const later = listOf(2, named('Payments', 'retries'));
  const earlier = listOf(1, named('Payments', 'timeouts'), emptyCall, named('Mail'));
  expect(joined(earlier, later).calls).toEqual([named('Payments', 'retries'), named('Mail')]);
  expect(joined(later, emptyChecklist)).toBe(later);
  const many = ['a', 'b', 'c', 'd', 'e'].map((name) => named(name));
  expect(joined(later, listOf(3, ...many)).calls).toHaveLength(MOST_CALLS);
});

it('becomes a table, and the steps in the order in which to take them', () => {
  const list = listOf(1, named('Pay|ments', 'outbox', 'retries'), named('', 'review'));
  const text = markdownOf(list, (lesson) => `/learn/${lesson}/`);
  expect(text).toContain('| For each call | Pay\\|ments | Call 2 |');
  expect(text).toContain('| It is safe to repeat | no | ? |');
  const [, monday, after] = text.split(/^## .*$/m);
  expect(monday).toMatch(/- \[ \] \*\*Pay\\\|ments: “It is safe to repeat”/);
  expect(monday).toContain('  ```sql\n  SELECT order_id');
  expect(monday).toContain('/learn/idempotency-keys/');
  expect(after).toMatch(/parcels.*Call 2: “After an incident/s);
  expect(markdownOf(emptyChecklist, String)).not.toContain('##');
});
