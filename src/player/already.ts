/** Commands that the engine takes and that would leave everything as it is: buttons for them are grey, or offer the way back. */

import type { Command, View } from '#/sim';

/** Why a command would change nothing in this view, or null. */
export function already(command: Command, { links, nodes }: View): string | null {
  const { verb } = command;
  if (verb === 'slow') {
    const same = nodes.some(({ id, factor }) => id === command.node && factor === command.factor);
    return same ? `${command.node} has that speed already.` : null;
  }
  if (verb !== 'cut' && verb !== 'mend') return null;
  const open = links.some(
    ({ from, to, cut }) =>
      cut !== (verb === 'cut') && command.links.some((link) => link.from === from && link.to === to),
  );
  return open ? null : verb === 'cut' ? 'That is cut already.' : 'Nothing is cut there.';
}
