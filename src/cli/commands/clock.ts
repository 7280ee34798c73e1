/**
 * `lab clock --kind lamport|vector|hlc <script.json>`: the stamp of every event of a script, in the script's order.
 * What a script is, `../clock-script.ts` says; the rules of each clock are the kernel's own.
 */

import type { z } from 'zod';
import { stampings } from '#/course/clocks/stamp-script';
import { type Counts, type Hybrid, hybridClock, type LogicalClock, lamportClock, vectorClock } from '#/sim';
import { type Answer, BadInput, columns } from '../answer';
import { type Asked, onlyFlags, wholeFlag } from '../asked';
import { type ClockScript, readClockScript, type ScriptEvent } from '../clock-script';
import type { clockOutput } from '../output';
import type { ReadText } from './check';

interface Stamped {
  readonly stamp: number | Counts | Hybrid;
  readonly text: string;
  /** The message came from too far ahead, and the clock did not follow it. */
  readonly refused?: true;
}

const by =
  <S extends Stamped['stamp']>(rules: LogicalClock<S>, text: (stamp: S) => string) =>
  (script: ClockScript): readonly Stamped[] =>
    stampings(rules, script.nodes, script.events).map(({ stamp }) => ({ stamp, text: text(stamp) }));

const countsText = (counts: Counts): string =>
  Object.entries(counts)
    .map(([node, count]) => `${node} ${count}`)
    .join(', ');

/**
 * A hybrid clock follows whoever is ahead. With a limit it does not follow a message from further ahead of the wall
 * clock than that: to the clock the receipt is then a local event.
 */
const hybrid = (script: ClockScript, driftMsMax: number): readonly Stamped[] => {
  const isAhead = (heard: Hybrid, wallMs: number) => heard.l - wallMs > driftMsMax;
  const rules: LogicalClock<Hybrid> = {
    ...hybridClock,
    receive: (own, heard, place) =>
      isAhead(heard, place.wall) ? hybridClock.local(own, place) : hybridClock.receive(own, heard, place),
  };
  return stampings(rules, script.nodes, script.events).map(({ stamp, heard }, i) => {
    const text = `l ${stamp.l} ms, c ${stamp.c}`;
    const ahead = (heard?.l ?? 0) - (script.events[i]?.wallMs ?? 0);
    return heard !== null && ahead > driftMsMax
      ? { stamp, text: `${text}; message refused, ${ahead} ms ahead`, refused: true }
      : { stamp, text };
  });
};

const CLOCKS = { lamport: by(lamportClock, String), vector: by(vectorClock, countsText), hlc: hybrid };

export function clock(asked: Asked, readText: ReadText): Answer {
  onlyFlags(asked, ['kind', 'max-drift-ms']);
  const [, file, more] = asked.words;
  const kind = asked.flags.get('kind');
  const all = Object.keys(CLOCKS).join(', ');
  if (kind === undefined) throw new BadInput(`Which clock? --kind is one of ${all}.`);
  if (!isKind(kind)) throw new BadInput(`--kind is one of ${all}, not ${kind}.`);
  if (file === undefined) throw new BadInput('Which script? npm run -s lab -- clock --kind … <script.json>');
  if (more !== undefined) throw new BadInput(`One script at a time: what is ${more} for?`);
  const script = readClockScript(readText(file), kind === 'hlc');
  if (!script.ok) throw new BadInput(`${file}:${script.line}:${script.column}: ${script.reason}`);
  const driftMsMax = wholeFlag(asked, 'max-drift-ms', 0, Number.MAX_SAFE_INTEGER);
  if (driftMsMax !== undefined && kind !== 'hlc')
    throw new BadInput('--max-drift-ms is for --kind hlc: no other clock reads the wall clock.');
  const stamped = CLOCKS[kind](script, driftMsMax ?? Number.POSITIVE_INFINITY);
  const json: z.infer<typeof clockOutput> = script.events.map(({ id, node }, i) => ({
    id,
    node,
    stamp: (stamped[i] as Stamped).stamp,
    ...(stamped[i]?.refused ? { refused: true } : {}),
  }));
  return { json, lines: lines(script, stamped), exit: 0 };
}

const isKind = (kind: string): kind is keyof typeof CLOCKS => Object.hasOwn(CLOCKS, kind);

const what = ({ kind, message }: ScriptEvent): string => (message === null ? kind : `${kind}s ${message}`);

function lines({ events }: ClockScript, stamped: readonly Stamped[]): readonly string[] {
  if (events.length === 0) return ['No events.'];
  return columns(events.map((event, i) => [`${event.id}`, event.node, what(event), stamped[i]?.text ?? '']));
}
