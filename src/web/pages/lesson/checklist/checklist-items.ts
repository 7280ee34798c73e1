/** The checklist's items in priority order (detect damage first, then prevent it), and their Markdown export. */

import type { Call, Checklist } from '#/web/progress/checklist';

export interface ChecklistItem {
  readonly id: string;
  readonly statement: string;
  /** What can go wrong if the answer is "no". */
  readonly risk: string;
  /** Something to measure or change first. */
  readonly firstStep: string;
  readonly code?: { readonly language: 'js' | 'sql'; readonly text: string };
  /** Slug of the relevant lesson. */
  readonly lesson: string;
}

export const checklistItems: readonly ChecklistItem[] = [
  {
    id: 'measured',
    statement: 'You count its successes, errors and waiting time',
    risk: 'Your customers notice a failure before you do.',
    firstStep: 'Log how each call ends, and how long it took. After a week, you know what is normal.',
    code: {
      language: 'js',
      text: `const start = performance.now();
// A timeout doesn't prove a failure.
let result = 'unknown';
try {
  result = await pay(order);
} finally {
  const ms = performance.now() - start;
  console.log('payments', result, ms);
}`,
    },
    lesson: 'correct',
  },
  {
    id: 'timeouts',
    statement: 'It has a timeout',
    risk: 'If replies get lost, your workers wait for ever, until none is left.',
    firstStep:
      'Set a limit for the wait. Until the call is safe to repeat, don’t let your code try again after it.',
    code: {
      language: 'js',
      text: `const reply = await fetch(url, {
  signal: AbortSignal.timeout(1_000),
});
// The timeout covers the body too.
const body = await reply.text();`,
    },
    lesson: 'timeouts',
  },
  {
    id: 'retries',
    statement: 'It is safe to repeat',
    risk: 'If a reply gets lost, the next try charges the customer again.',
    firstStep:
      'Count the orders that were charged twice. Then check that every try sends the same key, and that you save this key before the first try.',
    code: {
      language: 'sql',
      text: `SELECT order_id, count(*)
FROM charges
GROUP BY order_id
HAVING count(*) > 1;`,
    },
    lesson: 'idempotency-keys',
  },
  {
    id: 'breaker',
    statement: 'You stop calling it when it keeps failing',
    risk: 'While the service is down, your customers wait for calls that can’t succeed.',
    firstStep:
      'Decide what customers see while the service is down. Then wrap the call in a circuit breaker, for example with opossum in Node.js.',
    code: {
      language: 'js',
      text: `// pay must throw after a timeout or a 5xx.
const breaker = new CircuitBreaker(pay, {
  errorThresholdPercentage: 80,
  volumeThreshold: 20,
});
await breaker.fire(order);`,
    },
    lesson: 'circuit-breaker',
  },
  {
    id: 'outbox',
    statement: 'Your messages to it survive a crash',
    risk: 'If you crash at the wrong moment, a customer pays and gets nothing.',
    firstStep:
      'Count the orders that are paid, older than a day, and have no parcel. If orders and parcels are in two systems, export both lists and compare them.',
    code: {
      language: 'sql',
      text: `SELECT count(*)
FROM orders
LEFT JOIN parcels
  ON parcels.order_id = orders.id
WHERE parcels.order_id IS NULL
  AND paid_at < now() - interval '1 day';`,
    },
    lesson: 'outbox',
  },
  {
    id: 'review',
    statement: 'After an incident, you ask which fallacy caused it',
    risk: 'The false assumption stays in your code, so the same fault comes back.',
    firstStep:
      'Take the last incident with this call. Write down which of the eight fallacies caused it, who repairs that, and by when.',
    lesson: 'network-is-reliable',
  },
];

/** A checklist item that was answered "no" for one call. */
interface Task {
  readonly call: Call;
  readonly index: number;
  readonly item: ChecklistItem;
}

/** Lists the tasks by call, then by item priority. */
export const getTasks = ({ calls }: Checklist): readonly Task[] =>
  calls.flatMap((call, index) =>
    checklistItems.filter(({ id }) => call.answers[id] === 'no').map((item) => ({ call, index, item })),
  );

export const getCallName = (call: Call, index: number): string => call.name.trim() || `Call ${index + 1}`;

const escapeCell = (text: string): string => text.replace(/\s+/g, ' ').replaceAll('|', '\\|');
const formatRow = (cells: readonly string[]) => `| ${cells.map(escapeCell).join(' | ')} |`;

/** Formats the checklist as a Markdown table, followed by its tasks. */
export function formatChecklist(checklist: Checklist, getLessonUrl: (lesson: string) => string): string {
  const { calls, customItem } = checklist;
  const formatTask = ({
    call,
    index,
    item: { statement, risk, firstStep, code, lesson },
  }: Task): string[] => [
    `- [ ] **${escapeCell(getCallName(call, index))}: “${statement}”: no.** ${risk}`,
    `  First step: ${firstStep}`,
    ...(code
      ? ['', `  \`\`\`${code.language}`, ...code.text.split('\n').map((line) => `  ${line}`), '  ```']
      : []),
    '',
    `  ${getLessonUrl(lesson)}`,
    '',
  ];
  const [firstTask, ...otherTasks] = getTasks(checklist);
  return [
    '# What can fail between our services',
    '',
    formatRow(['For each call', ...calls.map(getCallName)]),
    formatRow(['---', ...calls.map(() => '---')]),
    ...checklistItems.map(({ id, statement }) =>
      formatRow([statement, ...calls.map((call) => call.answers[id] ?? '?')]),
    ),
    ...(customItem.trim() === '' ? [] : [formatRow([customItem.trim(), ...calls.map(() => '?')])]),
    '',
    ...(firstTask ? ['## On Monday', '', ...formatTask(firstTask)] : []),
    ...(otherTasks.length > 0 ? ['## After that', '', ...otherTasks.flatMap(formatTask)] : []),
  ].join('\n');
}
