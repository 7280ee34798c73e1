/** What the puzzles and the sandbox both ask about a run. */

import { anyOf, run } from '#/course/author';

export const SERVERS = ['A', 'B', 'C'];

export const timeoutOf = (server: string) => ({ type: 'timer fired', name: `wait for ${server}` }) as const;

export const hasFalseAlarm = run.counts('falseAlarms', { atLeast: 1 });
export const isFound = run.counts('dead', { atLeast: 1 });
export const hasMiss = anyOf(...SERVERS.map((server) => run.has(timeoutOf(server))));
export const hasMonitorCrashed = run.has({ type: 'crashed', node: 'monitor' });
export const hasServerCrashed = anyOf(...SERVERS.map((node) => run.has({ type: 'crashed', node })));

export const lostWork = { person: 'Sam', mood: 'upset', says: 'Why restart it?' } as const;
export const lateOrders = { person: 'Sam', mood: 'annoyed', says: 'People are hungry!' } as const;
