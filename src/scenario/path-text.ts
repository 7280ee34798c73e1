/**
 * The choices of a schedule in words. With the scenario they are its own words, as in its figure: "Payments gets payment
 * request 1 from Nora". Without it, they are the names that commands take.
 */

import type { Choice } from '#/sim';
import type { Scenario } from './schema/scenario';

type Named = Pick<Scenario, 'nodes' | 'kinds'>;

/** Timers by how their names begin, which say something only to their protocol. */
const timers: readonly (readonly [RegExp, string])[] = [
  [/^(?:work|job|bake|answer|request) /, 'has done its work'],
  [/^(?:time-out|give up|wait)/, 'stops waiting'],
];

function fired(timer: string, node: string): string {
  const does = timers.find(([begins]) => begins.test(timer))?.[1];
  return does ? `${node} ${does}` : `the ${timer} timer of ${node} goes off`;
}

function choiceText(choice: Choice, scenario: Named | undefined): string {
  const name = (id: string) => scenario?.nodes.find((node) => node.id === id)?.label ?? id;
  const messageOf = (m: { kind: string; nth: number; copy?: number }): string =>
    `${scenario?.kinds[m.kind]?.words ?? m.kind} ${m.nth}${m.copy ? `, copy ${m.copy}` : ''}`;
  const crash = 'crashAfter' in choice && choice.crashAfter !== undefined;
  const cut = crash ? `, and it crashes after ${choice.crashAfter} effects` : '';
  const chose = 'chose' in choice && choice.chose ? `, choosing ${choice.chose.join(', ')}` : '';
  switch (choice.do) {
    case 'deliver':
      return `${name(choice.message.to)} gets ${messageOf(choice.message)} from ${name(choice.message.from)}${chose}${cut}`;
    case 'lose':
      return `${messageOf(choice.message)} to ${name(choice.message.to)} is lost`;
    case 'duplicate':
      return `${messageOf(choice.message)} to ${name(choice.message.to)} is copied`;
    case 'fire':
      return `${fired(choice.timer, name(choice.node))}${chose}${cut}`;
    case 'invoke':
      return `${name(choice.node)} begins a call${chose}${cut}`;
    case 'restart':
      return `${name(choice.node)} restarts`;
  }
}

export const pathText = (path: readonly Choice[], scenario?: Named): string =>
  path.map((choice) => choiceText(choice, scenario)).join('; ');
