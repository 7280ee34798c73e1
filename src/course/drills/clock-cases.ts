/** Generates space-time diagrams in which a typical mistake gives a wrong answer. */

import { cross, range } from 'd3-array';
import { pickOne, type Rng } from '#/engine/search/fuzz/rng';
import {
  type ClockEvent,
  type ClockScript,
  countMessages,
  findChain,
  stampEvents,
} from '../grading/clock-script';
import { CONCURRENCY_MISTAKES, type ConcurrentCase, concurrentEvents } from '../grading/concurrent-events';
import { canEnter, listWrongRules, type StampCase } from '../grading/fill-clocks';
import type { CaseId, Level } from './case-code';
import { drawUntil } from './draw-until';

type Clock = 'lamport' | 'vector';

const NODES = ['Ann', 'Bob', 'Cem'];
const MIDDLE_LANE = 1;
const EVENT_IDS = [...'pqrstuvwx'];
/** The places in time that a message may connect. A longer arrow would run almost along its lane. */
const SPANS = cross(range(EVENT_IDS.length), range(1, 6), (from, length) => [from, from + length] as const);

/** Returns true if an arrow would seem to touch an event of the lane that it crosses. */
const hitsEvent = (lanes: readonly number[], from: number, to: number) =>
  lanes[from] !== MIDDLE_LANE &&
  lanes[to] !== MIDDLE_LANE &&
  lanes.some((lane, i) => lane === MIDDLE_LANE && Math.abs(i - (from + to) / 2) < 1);

/** Returns null if a node has no event, or a message has no room. */
function drawScript(rng: Rng, clock: Clock, level: Level): ClockScript | null {
  // Neighbours in time are on different lanes, which leaves room for labels and fingers.
  const lanes = [rng(NODES.length)];
  while (lanes.length < 6 + level) lanes.push(((lanes.at(-1) as number) + 1 + rng(2)) % NODES.length);
  if (new Set(lanes).size < NODES.length) return null;
  const events = lanes.map(
    (lane, i): ClockEvent => ({ id: EVENT_IDS[i] as string, node: NODES[lane] as string, kind: 'local' }),
  );
  const isFree = (index: number) => events[index]?.kind === 'local';
  for (const message of level === 1 ? 'lm' : 'lmn') {
    const spans = SPANS.filter(
      ([from, to]) => isFree(from) && isFree(to) && lanes[from] !== lanes[to] && !hitsEvent(lanes, from, to),
    );
    if (spans.length === 0) return null;
    const [from, to] = pickOne(rng, spans);
    events[from] = { ...(events[from] as ClockEvent), kind: 'send', message };
    events[to] = { ...(events[to] as ClockEvent), kind: 'receive', message };
  }
  return { clock, nodes: NODES, events };
}

/** The misconceptions that a case must show up, by level. */
const STAMP_TRAPS = {
  lamport: { 1: ['ignoresMessage'], 2: ['ignoresMessage', 'ignoresOwn'], 3: ['ignoresOwn', 'readsSender'] },
  vector: { 1: ['ignoresMessage'], 2: ['ignoresOwn', 'readsSender'], 3: ['takesOneCounter', 'readsSender'] },
} as const;

/** Asks for three events: the receives, and at level 1 one other. Since version 2, level 3 asks for all events. */
export function generateStampCase(clock: Clock, rng: Rng, { version, level }: CaseId): StampCase {
  const asksAll = version > 1 && level === 3;
  return drawUntil(() => {
    const script = drawScript(rng, clock, level);
    if (!script) return null;
    const events = stampEvents(script);
    const lastOther = events.findLast(({ send }) => !send);
    const asked = events.filter((event) => asksAll || event.send || (level === 1 && event === lastOther));
    const exposed = asked.flatMap((event) => {
      const rules = listWrongRules(script, events, event);
      const stamps = rules.map(([, row]) => row.join());
      // Feedback names the first rule that gives a timestamp.
      return rules.filter(
        (_, i) => stamps[i] !== event.row.join() && stamps.indexOf(stamps[i] as string) === i,
      );
    });
    const hasTraps = STAMP_TRAPS[clock][level].every((trap) =>
      exposed.some(([mistake, row]) => mistake === trap && canEnter(script, row)),
    );
    if (!hasTraps || !asked.every(({ row }) => canEnter(script, row))) return null;
    const prefilled = events.filter((event) => !asked.includes(event)).map(({ id }) => id);
    return { ...script, kind: 'fill-clocks', prefilled };
  });
}

export function generateConcurrentCase(clock: Clock, rng: Rng, { version, level }: CaseId): ConcurrentCase {
  // Neighbours in time are on different lanes, so only the first or last event can be concurrent with none.
  // Half of these cases have concurrent events all the same, or the ring's place would give the answer away.
  const marksEdge = version > 1 && rng(3) === 0;
  const concurrentCount = marksEdge ? pickOne(rng, [0, 0, 1, 2]) : 2 + rng(level === 3 ? 3 : 2);
  const { trustsNumbers, ignoresMessages, missesChain } = CONCURRENCY_MISTAKES;
  const traps: string[] = [ignoresMessages];
  if (concurrentCount > 0) traps.push(trustsNumbers);
  if (level > 1) traps.push(missesChain);
  return drawUntil(() => {
    const script = drawScript(rng, clock, level);
    if (!script) return null;
    const events = stampEvents(script);
    const candidates = (marksEdge ? events.toSpliced(1, events.length - 2) : events).filter((marked) => {
      const chains = events.map(
        (event) => findChain(events, event, marked) ?? findChain(events, marked, event),
      );
      const hasLongChain = chains.some((chain) => chain && countMessages(chain) > 1);
      const hasPastAndFuture =
        chains.slice(0, marked.index).some(Boolean) && chains.slice(marked.index + 1).some(Boolean);
      const fitsLevel = level === 1 ? (marksEdge || hasPastAndFuture) && !hasLongChain : hasLongChain;
      return chains.filter((chain) => !chain).length === concurrentCount && fitsLevel;
    });
    if (candidates.length === 0) return null;
    const drawn: ConcurrentCase = {
      ...script,
      kind: 'concurrent-events',
      marked: pickOne(rng, candidates).index,
      hidesMessages: clock === 'vector' && level === 3,
    };
    const exposed = concurrentEvents.getStep(drawn, [])?.options.map(({ mistake }) => mistake);
    return traps.every((trap) => exposed?.includes(trap)) ? drawn : null;
  });
}
