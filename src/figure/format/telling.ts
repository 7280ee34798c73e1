/** Which entries a log tells by itself, and which only when asked for everything. */

import type { Command, Entry } from '#/sim';

/** Commands whose whole effect is another entry, which says it better. */
const echoed: Readonly<Record<Command['verb'], boolean>> = {
  drop: true,
  hold: true,
  release: true,
  duplicate: true,
  delay: true,
  cut: false,
  mend: false,
  rule: false,
  crash: false,
  disarm: false,
  restart: true,
  pause: true,
  resume: true,
  slow: true,
  clock: true,
  set: false,
  invoke: true,
};

const quiet = new Set<Entry['type']>(['started', 'timer set', 'timer cancelled', 'chose']);

export function tells(entry: Entry): boolean {
  if (entry.type === 'command') {
    if (entry.refused !== null) return true;
    const { command } = entry;
    return !echoed[command.verb] && !(command.verb === 'crash' && command.afterEffect === undefined);
  }
  return !quiet.has(entry.type);
}
