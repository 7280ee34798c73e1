/** Whether the names in what a variant scripts are names of something: a slip there would be a fault that never comes. */

import type { ProtocolModule } from '#/protocols';
import { type Command, insteadOf, KernelError, type Pattern, type ScriptItem } from '#/sim';
import type { Scenario } from './schema/scenario';

/** Throws a sentence with the nearest right name. */
export function wantKnown(what: string, name: string, known: readonly string[]): void {
  if (!known.includes(name))
    throw new KernelError(`There is no ${what} called ${name}.${insteadOf(name, known)}`);
}

/** Throws for the first name in a script that is a name of nothing in this scenario. */
export function wantKnownNames(
  script: readonly ScriptItem[],
  scenario: Scenario,
  { protocol }: ProtocolModule,
): void {
  const nodes = scenario.nodes.map(({ id }) => id as string);
  const ends = (names: readonly (string | undefined)[]) => {
    for (const name of names) if (name !== undefined) wantKnown('node', name, nodes);
  };
  const ofCommand = (command: Command): void => {
    if ('node' in command) ends([command.node]);
    if ('links' in command) ends(command.links.flatMap(({ from, to }) => [from, to]));
    if ('message' in command) ends([command.message.from, command.message.to]);
    if (command.verb === 'set') wantKnown('parameter', command.param, Object.keys(protocol.params));
  };
  const ofPattern = ({ node, from, to, kind }: Pattern): void => {
    ends([node, from, to]);
    if (kind !== undefined) wantKnown('message', kind, Object.keys(scenario.kinds));
  };
  for (const item of script) {
    ofCommand(item.command);
    if ('when' in item) ofPattern(item.when);
  }
}
