/** What a scenario brings about by itself, with its knobs taken into account: calls, and faults that begin, last and end. */

import { canonical, type Json, type ScriptItem } from '#/sim';
import type { Preset } from './knobs';
import type { Scenario } from './schema/scenario';

type Calls = NonNullable<Scenario['workload']>;
type Script = NonNullable<Scenario['script']>;

const movedTo = (
  moved: Preset['moved'],
  id: string | undefined,
  what: Preset['moved'][number]['moves'],
): number | undefined =>
  id === undefined ? undefined : moved.findLast((m) => m.id === id && m.moves === what)?.to;

/** The calls in the order in which they are made. */
export function callsOf(calls: Calls, moved: Preset['moved']): Calls {
  const timed = calls.map((call) => ({ ...call, at: movedTo(moved, call.id, 'start') ?? call.at }));
  return moved.length === 0 ? timed : timed.sort((a, b) => a.at - b.at);
}

/** The script as the kernel runs it. A fault that outlasts the run has no end to give. */
export function scriptOf(
  script: Script,
  { moved, params }: Pick<Preset, 'moved' | 'params'>,
  stopUs: number,
): readonly ScriptItem[] {
  return script.flatMap((item): readonly ScriptItem[] => {
    if (!('lastsUs' in item)) return [item as ScriptItem];
    if (item.only && params[item.only.param] !== item.only.is) return [];
    const at = movedTo(moved, item.id, 'start') ?? item.at;
    const lastsUs = movedTo(moved, item.id, 'length') ?? item.lastsUs;
    const value = movedTo(moved, item.id, 'value');
    const command =
      item.command.verb === 'set' && value !== undefined ? { ...item.command, value } : item.command;
    if (lastsUs <= 0 || canonical(command as Json) === canonical(item.ends as Json)) return [];
    const end = { at: at + lastsUs, command: item.ends };
    return end.at > stopUs ? [{ at, command }] : [{ at, command }, end];
  });
}
