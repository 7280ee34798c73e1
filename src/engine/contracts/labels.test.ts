import { expect, it } from 'vitest';
import { defineLabels, getMessageText, READ_WRITE_OPERATIONS, refusal, reply, TIMEOUT } from './labels';

interface Messages {
  ask: null;
  answer: null;
}
interface Disk {
  log: readonly string[];
  count: number;
}

const tables = {
  title: 'Test',
  messages: { ask: 'question', answer: reply('answer') },
  operations: READ_WRITE_OPERATIONS,
  writes: { log: { append: (line: string) => `logs ${line}` }, count: 'counts' },
  timers: { wait: TIMEOUT, 'wait for lunch': 'lunch timer' },
} as const;
const labels = defineLabels<Messages, Disk>(tables);

it.each([
  ['read', null, 'read'],
  ['read', { key: 'x' }, 'read of x'],
  ['write', { key: 'x', value: 1 }, 'write of 1 to x'],
  ['cas', ['red', 'blue'], 'change from “red” to “blue”'],
])('formats the operation %s %j as "%s"', (f, value, expected) => {
  expect(labels.formatOperation({ f, value })).toBe(expected);
});

it('labels a timer by the longest matching start of its name', () => {
  expect(labels.getTimer('wait for alice/1')).toEqual(TIMEOUT);
  expect(labels.getTimer('wait for lunch 2')).toEqual({ noun: 'lunch timer', firedVerb: 'goes off' });
});

it('throws for a name without a label', () => {
  expect(() => labels.getMessage('toString')).toThrow('lack the message kind “toString”');
  expect(() => labels.formatOperation({ f: 'delete', value: null })).toThrow('operation “delete”');
  expect(() => labels.getTimer('heartbeat')).toThrow('timer “heartbeat”');
  expect(labels.formatWrite({ key: 'log', value: 'a', append: true })).toBe('logs a');
  expect(() => labels.formatWrite({ key: 'log', value: [], append: false })).toThrow(
    'persist phrase of “log”',
  );
});

it('does not compile without a label for each message kind and disk key', () => {
  // @ts-expect-error `answer` is missing.
  const withoutKind = defineLabels<Messages, Disk>({ ...tables, messages: { ask: 'question' } });
  // @ts-expect-error `log` is missing.
  const withoutKey = defineLabels<Messages, Disk>({ ...tables, writes: { count: 'counts' } });
  expect(() => withoutKind.getMessage('answer')).toThrow();
  expect(() => withoutKey.formatWrite({ key: 'log', value: 'a', append: true })).toThrow();
});

it('gives a message its short text, and otherwise its noun', () => {
  const shop = defineLabels<{ pay: number; ask: null; decline: null }>({
    ...tables,
    writes: {},
    messages: {
      pay: { noun: 'payment', text: (amount) => (amount > 0 ? `pay $${amount}` : null) },
      ask: 'question',
      decline: refusal('refusal', 'no'),
    },
  });
  const getText = (kind: string, body: number | null) =>
    getMessageText(shop, { kind, body }, { params: {}, getName: String });
  expect([getText('pay', 5), getText('decline', null)]).toEqual(['pay $5', 'no']);
  expect([getText('pay', 0), getText('ask', null)]).toEqual(['payment', 'question']);
});
