import { expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import optimisticUiData from './scenarios/optimistic-ui';

const module = await loadProtocol('comments');
const scenario = schema.parse(optimisticUiData);

const createActionScript = (id: string, at: number): Variant['script'] => {
  const command = scenario.actions.find((action) => action.id === id)?.command;
  if (!command) throw new Error(`Unknown action: ${id}`);
  return [{ at, command }];
};
const getResultText = (
  knobs: Variant['knobs'],
  script: Variant['script'] = [],
  params: Variant['params'] = {},
) => {
  const run = runToEnd(scenario, module, { knobs, params, ...(script ? { script } : {}) });
  return getResult(scenario, module, { ...run, metrics: null })?.text;
};
const resendScript = createActionScript('resend', 1_500_000);
const [sentOnceText, sentTwiceText] = [
  'Your phone says “sent”. Friends see your comment.',
  'Your phone says “sent”. Friends see 2 comments.',
];
const withRetries = { 'after-timeout': 'until confirmed' };
const withDeduplication = { deduplication: 'with the work' };

it('shows “not sent” for a visible comment, and duplicates it on resend', () => {
  expect(getResultText({})).toBe('Your phone says “not sent”. Friends see your comment.');
  expect(getResultText({}, resendScript)).toBe(sentTwiceText);
  expect(getResultText({ 'no-signal': 0 })).toBe(sentOnceText);
});

it('shows the correct status and posts once only if both retries and deduplication are on', () => {
  expect(getResultText(withRetries)).toBe(sentTwiceText);
  expect(getResultText(withDeduplication)).toBe('Your phone says “not sent”. Friends see your comment.');
  expect(getResultText(withDeduplication, resendScript)).toBe(
    'Your phone said “not sent” about a comment that friends saw.',
  );
  expect(getResultText({ ...withRetries, ...withDeduplication })).toBe(sentOnceText);
});

it('shows “refused” if the server refuses', () => {
  expect(getResultText({ 'no-signal': 0 }, createActionScript('refuse', 0))).toBe(
    'Your phone says “refused”, and that’s true.',
  );
});

it.each([
  ['confirmation', 700_000, 'Your phone says “refused”. Friends see your comment.'],
  ['confirmation', 0, 'Your phone says “refused”, and that’s true.'],
])('answers a retry with the reply “%s” when comments close at %i µs', (duplicateReply, at, text) => {
  const knobs = { ...withRetries, ...withDeduplication };
  expect(getResultText(knobs, createActionScript('refuse', at), { duplicateReply })).toBe(text);
});

it('summarizes several comments', () => {
  const summarizeMany = (knobs: Variant['knobs']) =>
    getResultText({ lost: 30, 'no-signal': 0, ...knobs }, [], { orders: 20, intervalUs: 500_000 });
  expect(summarizeMany({})).toMatch(/^Friends see \d+ of \d+ comments marked “not sent”\.$/);
  expect(summarizeMany(withRetries)).toMatch(/^Friends saw \d+ of 20 comments more than once\.$/);
  expect(summarizeMany({ ...withRetries, ...withDeduplication })).toBe(
    'All 20 comments are sent. Friends see each once.',
  );
});

it('violates both properties in some schedule', () => {
  const result = exploreScenario(scenario, module, {
    properties: ['not sent means not shown', 'shown at most once'],
  });
  expect(result.complete).toBe(true);
  expect(Object.keys(result.violations).sort()).toEqual(['not sent means not shown', 'shown at most once']);
});
