/** How many verdicts were right. The asker can't know that when it gives them; whoever sees the whole world can. */

import type { View } from '#/sim';
import { of } from '../by-role';
import type { Teller } from '../telling';
import { VERDICTS, type Verdict } from './verdicts';

const verdictsIn = (view: View): readonly Verdict[] =>
  of(view, 'asker').flatMap(({ durable }) => (durable[VERDICTS] ?? []) as unknown as Verdict[]);

interface Count {
  /** Verdicts of death, the servers they were about, and how many of the verdicts were right or wrong. */
  readonly declared: number;
  readonly servers: number;
  readonly dead: number;
  readonly wrong: number;
  /** How long nothing had been heard before the first right verdict, in seconds; 0 where there is none. */
  readonly after: number;
}

export function countOf(view: View): Count {
  const isDown = (peer: string) => view.nodes.some(({ id, status }) => id === peer && status === 'crashed');
  const all = verdictsIn(view);
  const deaths = all.flatMap((verdict, i) => {
    if (verdict.is !== 'dead') return [];
    const later = all.slice(i + 1).find(({ peer }) => peer === verdict.peer);
    return [{ ...verdict, isRight: later ? !later.wasAlive : isDown(verdict.peer) }];
  });
  const right = deaths.filter(({ isRight }) => isRight);
  return {
    declared: deaths.length,
    servers: new Set(deaths.map(({ peer }) => peer)).size,
    dead: right.length,
    wrong: deaths.length - right.length,
    after: Math.round((right[0]?.silentUs ?? 0) / 100_000) / 10,
  };
}

/** "3 declared dead, 1 was". */
export function verdictsSoFar(view: View): string {
  const { declared, dead } = countOf(view);
  return `${declared} declared dead, ${dead} ${dead === 1 ? 'was' : 'were'}`;
}

function outcomeOf(view: View, { declared, servers, dead, wrong }: Count): string {
  const crashed = of(view, 'answerer').filter(({ status }) => status === 'crashed').length;
  if (declared === 0) return crashed > 0 ? 'crash not noticed' : 'no verdict';
  if (wrong === 0) return 'right';
  if (declared > servers) return 'again and again';
  return dead === 0 ? 'all alive' : 'some alive';
}

export const verdicts: Teller = {
  outcomes: {
    'no verdict': { says: 'No server has been declared dead.', tone: 'good' },
    'crash not noticed': { says: 'A server has crashed. The monitor hasn’t noticed yet.', tone: 'apart' },
    right: {
      says: 'Right: {dead|server|servers} declared dead after {after} s of silence.',
      tone: 'good',
    },
    'some alive': {
      says: '{declared} servers were declared dead. {wrong|of them was|of them were} alive.',
      tone: 'bad',
    },
    'all alive': {
      says: '{declared|server was|servers were} declared dead. Nothing had crashed.',
      tone: 'bad',
    },
    'again and again': {
      says: 'Servers declared dead {declared} times: {wrong|false alarm|false alarms}.',
      tone: 'bad',
    },
  },
  read({ view }) {
    const count = countOf(view);
    return { outcome: outcomeOf(view, count), numbers: { ...count } };
  },
};
