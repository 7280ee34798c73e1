/** Times in which something was wrong, from the command that began it to the one that ended it. */

import type { Command, Micros } from '#/sim';
import type { Trigger } from './triggers';

export interface Spell extends Trigger {
  /** Null while it lasts. */
  readonly to: Micros | null;
}

const ENDS: Readonly<Record<Command['verb'], Command['verb'] | null>> = {
  drop: null,
  hold: null,
  release: null,
  duplicate: null,
  delay: null,
  cut: 'mend',
  mend: null,
  rule: 'rule',
  crash: 'restart',
  disarm: null,
  restart: null,
  pause: 'resume',
  resume: null,
  slow: 'slow',
  clock: null,
  set: 'set',
  invoke: null,
};

/** What a command is about: the same thing set again ends what it was set to before. */
function subjectOf(command: Command): string {
  if ('param' in command) return command.param;
  if ('node' in command) return String(command.node);
  return 'links' in command ? JSON.stringify(command.links) : '';
}

export function spellsOf(triggers: readonly Trigger[]): readonly Spell[] {
  const ended = new Set<Trigger>();
  return triggers.flatMap((trigger, i): Spell[] => {
    const ending = ENDS[trigger.command.verb];
    if (ending === null || ended.has(trigger)) return [];
    const subject = subjectOf(trigger.command);
    const end = triggers
      .slice(i + 1)
      .find(({ command }) => command.verb === ending && subjectOf(command) === subject);
    if (end) ended.add(end);
    return [{ ...trigger, to: end?.at ?? null }];
  });
}

/** On which line, from 0, the name of each spell stands: the first that is free when the spell begins. */
export function linesOf(spells: readonly Pick<Spell, 'at' | 'to'>[]): readonly number[] {
  const takenUntil: number[] = [];
  return spells.map(({ at, to }) => {
    const free = takenUntil.findIndex((until) => until <= at);
    const line = free < 0 ? takenUntil.length : free;
    takenUntil[line] = to ?? Number.POSITIVE_INFINITY;
    return line;
  });
}
