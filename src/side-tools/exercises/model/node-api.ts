/** Describes what learners' code can use, for the page, the editor's completions and type declarations. */

import type { ApiEntry, Exercise, Shape } from './exercise';

export interface ApiMember extends ApiEntry {
  /** The path from the global scope, such as `node.disk.get`. */
  readonly path: string;
  /** Its TypeScript type. */
  readonly type: string;
}

export const NODE_API: readonly ApiMember[] = [
  { path: 'node.id', usage: 'node.id', type: 'string', description: 'The name of this node.' },
  {
    path: 'node.peers',
    usage: 'node.peers',
    type: 'readonly string[]',
    description: 'The other nodes that run your code and have a link to this one, even while it is cut.',
  },
  {
    path: 'node.on',
    usage: 'node.on(kind, (body, from) => reply)',
    type: '(kind: string, handler: (body: any, from: string) => unknown) => void',
    description:
      'Handles messages and users’ calls of one kind. The handler may be async. Other handlers can run while it awaits.',
  },
  {
    path: 'node.call',
    usage: 'await node.call(to, kind, body, { timeout: 500 })',
    type: '(to: string, kind: string, body?: unknown, options?: { timeout?: number }) => Promise<any>',
    description:
      'Sends one message, and returns the handler’s reply. Throws a `TimeoutError` after `timeout` ms, or an `Error` with the message that the handler threw. It never retries.',
  },
  {
    path: 'node.send',
    usage: 'node.send(to, kind, body)',
    type: '(to: string, kind: string, body?: unknown) => void',
    description: 'Sends one message, without waiting for a reply.',
  },
  {
    path: 'node.disk.get',
    usage: 'node.disk.get(key)',
    type: '(key: string) => any',
    description: 'Returns a copy of a saved value, or `undefined`.',
  },
  {
    path: 'node.disk.set',
    usage: 'node.disk.set(key, value)',
    type: '(key: string, value: unknown) => void',
    description: 'Saves a JSON value. Each write is atomic, but a crash can come between two writes.',
  },
  {
    path: 'node.disk.append',
    usage: 'node.disk.append(key, value)',
    type: '(key: string, value: unknown) => void',
    description: 'Adds a value to a saved array.',
  },
  {
    path: 'node.show',
    usage: 'node.show(text)',
    type: '(text: unknown) => void',
    description: 'Puts a short label on this node, which you see under “Add faults”.',
  },
  {
    path: 'sleep',
    usage: 'await sleep(ms)',
    type: '(ms: number) => Promise<void>',
    description:
      'Waits in simulated time. Timers, `Date`, `performance.now`, `Math.random`, `crypto.randomUUID` and `console.log` are simulated too.',
  },
];

const TRANSACTION: ApiMember = {
  path: 'node.transaction',
  usage: 'node.transaction(() => { … })',
  type: '(writes: () => void) => void',
  description: 'Makes all writes in the function atomic. It can’t await or send.',
};

/** Formats a shape as an argument, such as `{ order, amount }`. */
function formatShape(shape: Shape): string {
  if (typeof shape === 'string') return { string: 'text', 'string[]': 'texts' }[shape];
  return `{ ${Object.keys(shape).join(', ')} }`;
}

export function formatShapeType(shape: Shape): string {
  if (typeof shape === 'string') return shape;
  const fields = Object.entries(shape).map(([name, type]) => `${name}: ${type}`);
  return `{ ${fields.join('; ')} }`;
}

function getExerciseMembers({ outputs, hasTransactions }: Exercise): readonly ApiMember[] {
  const members = Object.entries(outputs).flatMap(([name, { writer, showsLatest }]): ApiMember[] => {
    if (!writer) return [];
    const { method, shape, description } = writer;
    const type = `${formatShapeType(shape)}${typeof shape === 'string' ? '' : ' & Record<string, any>'}`;
    const path = `${name}.${method}`;
    const write = {
      path,
      usage: `${path}(${formatShape(shape)})`,
      type: `(value: ${type}) => void`,
      description,
    };
    if (showsLatest) return [write];
    const list = {
      path: `${name}.list`,
      usage: `${name}.list()`,
      type: `() => (${type})[]`,
      description: `Returns everything that this node has passed to \`${path}\`, oldest first. It survives crashes.`,
    };
    return [write, list];
  });
  return hasTransactions ? [...members, TRANSACTION] : members;
}

/** Returns the handlers, records and services of one exercise, and the API that all exercises share. */
export function getApiReference(exercise: Exercise): Record<'specific' | 'general', readonly ApiEntry[]> {
  const endpoints = exercise.nodes.flatMap(({ id, service = {} }) =>
    Object.entries(service).map(([kind, { shape, description }]) => ({
      usage: `await node.call('${id}', '${kind}'${shape ? `, ${formatShape(shape)}` : ''})`,
      description,
    })),
  );
  return {
    specific: [...exercise.handlers, ...getExerciseMembers(exercise), ...endpoints],
    general: NODE_API,
  };
}

export const getApiMembers = (exercise: Exercise): readonly ApiMember[] => [
  ...NODE_API,
  ...getExerciseMembers(exercise),
];

const STANDARD_GLOBALS = `declare const console: Record<'log' | 'info' | 'debug' | 'warn' | 'error' | 'trace' | 'dir' | 'table' | 'assert' | 'count' | 'countReset' | 'group' | 'groupCollapsed' | 'groupEnd' | 'time' | 'timeLog' | 'timeEnd' | 'clear', (...values: unknown[]) => void>;
declare class TimeoutError extends Error {}
declare const crypto: { randomUUID(): string };
declare const performance: { now(): number };
declare function setTimeout(callback: (...args: any[]) => void, ms?: number, ...args: any[]): number;
declare function setInterval(callback: (...args: any[]) => void, ms?: number, ...args: any[]): number;
declare function clearTimeout(id: number | undefined): void;
declare function clearInterval(id: number | undefined): void;
declare function queueMicrotask(callback: () => void): void;
declare function structuredClone<T>(value: T): T;
`;

/** Returns the text of a `.d.ts` file that declares an exercise's globals. */
export function createDeclarations(exercise: Exercise): string {
  const declare = (members: readonly ApiMember[], depth: number): string[] => {
    const getName = ({ path }: ApiMember) => path.split('.')[depth];
    const indent = '  '.repeat(depth);
    return [...new Set(members.map(getName))].flatMap((name) => {
      const group = members.filter((member) => getName(member) === name);
      const start = `${indent}${depth === 0 ? 'declare const' : 'readonly'} ${name}:`;
      const leaf = group.find(({ path }) => path.split('.').length === depth + 1);
      return leaf
        ? [`${indent}/** ${leaf.description} */`, `${start} ${leaf.type};`]
        : [`${start} {`, ...declare(group, depth + 1), `${indent}};`];
    });
  };
  return `${declare(getApiMembers(exercise), 0).join('\n')}\n${STANDARD_GLOBALS}`;
}

const USUAL_LATENCY = 'Normally a message takes 20 to 40 ms.';

const TIMING_RULES = `Users’ calls come at any time, but on one node they run one after another. ${USUAL_LATENCY} Your code has 30 s after the last call to finish. If a fault ends at time t, it has at least until 2 × t + 30 s, so a wait that doubles needs no cap.`;

export const describeTiming = ({ calls }: Exercise): string =>
  calls.length > 0
    ? TIMING_RULES
    : `${USUAL_LATENCY} After the last fault, your code has at least 30 s to recover.`;

/** Lists an exercise's faults in a sentence. */
export function describeFaults({ faults }: Exercise): string {
  const sentences = [
    ['drop', 'Messages can be lost.'],
    ['delay', 'Messages can be late and overtake each other.'],
    ['duplicate', 'Messages can arrive twice.'],
    ['cut', 'Links can be cut for a long time, also in one direction only.'],
    [
      'crash',
      'Your nodes can crash and restart, also between two lines. A user’s call to a crashed node waits for its restart.',
    ],
    ['pause', 'Nodes can pause for seconds.'],
    ['clock', 'Clocks can jump and drift.'],
  ] as const;
  const listed = sentences.filter(([verb]) => faults.includes(verb)).map(([, sentence]) => sentence);
  return [...listed, ...(faults.includes('crash') ? [] : ['No node crashes.'])].join(' ');
}
