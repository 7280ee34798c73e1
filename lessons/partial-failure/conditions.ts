/** What the puzzles and their timelines ask about a run. */

import { anyOf, keyMoment, run } from '#/course/author';

export const SERVERS = ['A', 'B', 'C'];

export const timeoutOf = (server: string) => ({ type: 'timer fired', name: `wait for ${server}` }) as const;

export const deadVerdict = { type: 'persisted', key: 'verdicts', contains: 'dead' } as const;
export const orderStop = { type: 'persisted', key: 'routing', contains: false } as const;

export const isAccused = (server: string) => run.hasFacts({ falseAlarmServer: server });
export const hasFalseAlarm = run.counts('falseAlarms', { atLeast: 1 });
export const isFound = run.counts('dead', { atLeast: 1 });
export const hasMiss = anyOf(...SERVERS.map((server) => run.has(timeoutOf(server))));
export const hasMonitorCrashed = run.has({ type: 'crashed', node: 'monitor' });
export const hasServerCrashed = anyOf(...SERVERS.map((node) => run.has({ type: 'crashed', node })));

export const lostWork = { person: 'Sam', mood: 'upset', says: 'Why restart it?' } as const;
export const lateOrders = { person: 'Sam', mood: 'annoyed', says: 'People are hungry!' } as const;

export const raisesFalseAlarm = keyMoment(
  { after: deadVerdict },
  'Server {falseAlarmServer} is alive, but its silence gets it declared dead.',
  hasFalseAlarm,
);
