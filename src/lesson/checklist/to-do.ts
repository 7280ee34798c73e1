/** What follows from a checklist: each “no” with its first step, the most important first, and all of it as Markdown. */

import type { Call, Checklist } from './checklist-state';
import { type Item, items } from './items';

export interface Task {
  readonly call: Call;
  readonly place: number;
  readonly item: Item;
}

/** By calls, and for each call in the order of the items. So the first task is the one for Monday. */
export const tasksOf = ({ calls }: Checklist): readonly Task[] =>
  calls.flatMap((call, place) =>
    items.filter(({ id }) => call.answers[id] === 'no').map((item) => ({ call, place, item })),
  );

export const nameOf = (call: Call, place: number): string => call.name.trim() || `Call ${place + 1}`;

const cell = (text: string): string => text.replace(/\s+/g, ' ').replaceAll('|', '\\|');
const row = (cells: readonly string[]) => `| ${cells.map(cell).join(' | ')} |`;

/** `address` makes the address of a lesson. */
export function markdownOf(checklist: Checklist, address: (lesson: string) => string): string {
  const { calls, own } = checklist;
  const written = ({ call, place, item: { asks, without, first, code, lesson } }: Task): string[] => [
    `- [ ] **${cell(nameOf(call, place))}: “${asks}”: no.** ${without}`,
    `  First step: ${first}`,
    ...(code
      ? ['', `  \`\`\`${code.language}`, ...code.text.split('\n').map((line) => `  ${line}`), '  ```']
      : []),
    '',
    `  ${address(lesson)}`,
    '',
  ];
  const [monday, ...later] = tasksOf(checklist);
  return [
    '# What can fail between our services',
    '',
    row(['For each call', ...calls.map(nameOf)]),
    row(['---', ...calls.map(() => '---')]),
    ...items.map(({ id, asks }) => row([asks, ...calls.map((call) => call.answers[id] ?? '?')])),
    ...(own.trim() === '' ? [] : [row([own.trim(), ...calls.map(() => '?')])]),
    '',
    ...(monday ? ['## On Monday', '', ...written(monday)] : []),
    ...(later.length > 0 ? ['## After that', '', ...later.flatMap(written)] : []),
  ].join('\n');
}
