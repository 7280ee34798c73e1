import { expect, it } from 'vitest';
import type { ConcurrentCase } from './concurrent-events';
import { getSkillState } from './skill-grader';

/** A chain of two messages leads from p to u. Only r is concurrent with p. */
const relay: ConcurrentCase = {
  kind: 'concurrent-events',
  clock: 'vector',
  nodes: ['A', 'B', 'C'],
  events: [
    { id: 'o', node: 'A', kind: 'local' },
    { id: 'p', node: 'A', kind: 'send', message: 'm' },
    { id: 'q', node: 'B', kind: 'receive', message: 'm' },
    { id: 'r', node: 'C', kind: 'local' },
    { id: 's', node: 'B', kind: 'send', message: 'n' },
    { id: 'u', node: 'C', kind: 'receive', message: 'n' },
  ],
  marked: 1,
  hidesMessages: false,
};

it.each([
  ['r,u', false, /chain of several.*follow p → q → s → u/],
  ['r,u', true, /no counter in A2 is larger than in A2 B2 C2/],
  ['q,r,s,u', false, /another line.*You chose q/],
  ['none', false, /smaller number.*left out r. It is ahead in C and p is ahead in A/],
  ['o,r', false, /^ You chose o, but o happened before p/],
])('explains the miss "%s" (messages hidden: %s)', (response, hidesMessages, feedback) => {
  const [answer] = getSkillState({ ...relay, hidesMessages }, [response]).answers;
  expect([answer?.mistake, answer?.because].join(' ')).toMatch(feedback);
});

it('ignores unknown, repeated and marked events', () => {
  expect(getSkillState(relay, ['r,z', 'r,r', 'p,r']).answers).toEqual([]);
});
