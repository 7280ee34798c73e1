/** Checks what a result says of the learner's own faults against the raw trace, without the simulator's counts. */

import type { TimedCommand } from '#/engine/scenario/faults';
import type { Entry, EntryOf, LinkRef } from '#/engine/sim';

const CLAIMS = {
  crash: /our crash (?:made .+ miss (\S+)|stopped (\S+)|interrupted|found)/,
  cut: /our cut stopped (\S+)/,
  delay: /our delay slowed (\S+)/,
  drop: /ou dropped (\S+)/,
};
type Fault = keyof typeof CLAIMS;
const MAX_LENGTH = 75;

const getKey = ({ from, to }: LinkRef) => `${from}>${to}`;

/** Returns the least and the most messages that each of the learner's faults has hit, as far as the trace tells. */
function countHits(trace: readonly Entry[], commands: readonly TimedCommand[]) {
  const hits = new Map<Fault, { min: number; max: number }>();
  function add(fault: Fault, min: number, max = min): void {
    const sum = hits.get(fault) ?? { min: 0, max: 0 };
    hits.set(fault, { min: sum.min + min, max: sum.max + max });
  }
  const active = new Set<string>();
  function setActive(fault: Fault, targets: readonly string[], isOn: boolean): void {
    if (isOn) add(fault, 0);
    for (const target of targets) active[isOn ? 'add' : 'delete'](`${fault} ${target}`);
  }
  const ends = new Map(
    trace.flatMap((entry) =>
      entry.type === 'delivered' || entry.type === 'dropped' ? [[entry.cause, entry] as const] : [],
    ),
  );
  const isOwn = (entry: Entry | undefined): entry is EntryOf<'command'> =>
    entry?.type === 'command' &&
    entry.rejection === null &&
    commands.some(({ command }) => command === entry.command);

  for (const entry of trace) {
    if (entry.type === 'sent') {
      const end = ends.get(entry.id);
      const isOn = (fault: Fault) => active.has(`${fault} ${getKey(entry)}`);
      const reason = end?.type === 'dropped' && end.reason;
      if (isOn('cut')) add('cut', Number(reason === 'cut'), 1);
      if (isOn('drop')) add('drop', Number(reason === 'lost'), Number(reason === 'lost' || !end));
      if (isOn('delay')) add('delay', Number(end?.type === 'delivered'), 1);
    } else if (entry.type === 'dropped') {
      if (entry.reason === 'receiver down' && active.has(`crash ${entry.to}`))
        add('crash', Number(trace[entry.cause]?.type !== 'crashed'), 1);
      // It may have been lost already.
      if (entry.reason === 'cut' && isOwn(trace[entry.cause])) add('cut', 0, 1);
    } else if (entry.type === 'released') {
      // It may have been lost before it was held.
      if (active.has(`cut ${getKey(entry)}`)) add('cut', 0, 1);
    } else if (entry.type === 'delayed') {
      if (isOwn(trace[entry.cause])) add('delay', 0, 1);
    } else if (isOwn(entry)) {
      const { command } = entry;
      if (command.verb === 'drop') add('drop', 1);
      if (command.verb === 'restart' || (command.verb === 'crash' && command.afterEffect === undefined))
        setActive('crash', [command.node], command.verb === 'crash');
      if (command.verb === 'cut' || command.verb === 'heal')
        setActive('cut', command.links.map(getKey), command.verb === 'cut');
      if (command.verb !== 'rule') continue;
      const { loss, delayUs } = command.rules;
      if (loss !== undefined) setActive('drop', command.links.map(getKey), loss > 0);
      if (delayUs !== undefined) setActive('delay', command.links.map(getKey), delayUs > 0);
    }
  }
  return hits;
}

/**
 * @param trace The whole trace.
 * @param commands The very objects that the run was given, which tells them from its script's.
 */
export function findImpactErrors(
  impact: string | null,
  trace: readonly Entry[],
  commands: readonly TimedCommand[],
): string[] {
  const hits = [...countHits(trace, commands)];
  if (impact === null) return hits.map(([fault]) => `doesn’t say what the ${fault} did`);
  if (hits.length === 0) return [`“${impact}”, but the learner did nothing`];
  if (impact.length > MAX_LENGTH) return [`“${impact}” is too long`];
  const sum = (bound: 'min' | 'max') =>
    hits.reduce((total, [fault, range]) => total + (fault === 'delay' ? 0 : range[bound]), 0);
  const claims =
    hits.length > 2
      ? [{ pattern: /^Your faults stopped (\S+)/, min: sum('min'), max: sum('max') }]
      : hits.map(([fault, range]) => ({ ...range, pattern: CLAIMS[fault] }));
  return claims.flatMap(({ pattern, min, max }) => {
    const match = pattern.exec(impact);
    const count = Number((match?.[1] ?? match?.[2] ?? '').replace(/\D/g, ''));
    return match && min <= count && count <= max ? [] : `“${impact}”, but the trace has ${min} to ${max}`;
  });
}
