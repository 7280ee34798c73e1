/** The lanes of a run for which no author has chosen any. Their words are the protocol's labels. */

import type { Labels } from '#/engine/contracts';
import { formatNode, getLabels } from '#/engine/presentation/labels';
import { readSpans } from '#/engine/presentation/read-trace';
import type { Entry, EntryOf } from '#/engine/sim';
import { capitalize } from '#/engine/text';
import {
  type DiagramSource,
  type LaneArrow,
  type LaneDiagram,
  type LaneMark,
  readLaneDiagram,
} from './lane-diagram';
import { getMessageId } from './live-moves';

const MAX_BOLD_ARROWS = 12;
/** More arrows than this have no labels, which would cover them. */
const MAX_LABELLED_ARROWS = 30;
/** More arrows or marks than these are only texture, and slow to draw, so the lanes show none. */
const MAX_ARROWS = 2_000;
const MAX_MARKS = 100;

/** Marks a failed call, or an answer for which the protocol has words. A raw value means nothing to a learner. */
function markAnswer(
  labels: Labels,
  { at, request, observation }: EntryOf<'completed'>,
  lane: number,
): LaneMark[] {
  if (observation.as !== 'value') return [{ lane, at, label: observation.as, tone: 'failed' }];
  const label = request && labels.lanes.call?.(request, observation);
  return label ? [{ lane, at, label, tone: 'plain' }] : [];
}

const isLostRetry = ({ weight, fate }: LaneArrow) =>
  weight === 'repeat' && (fate === 'lost' || fate === 'receiver down');

/**
 * Gives each machine a lane, with every message that isn't routine or that ends a leadership, how calls ended, and who leads.
 * @param isRoutine Defaults to the protocol's rule.
 */
export function readDefaultDiagram(source: DiagramSource, isRoutine = source.module.isRoutine): LaneDiagram {
  const { scenario, module } = source;
  const labels = getLabels(scenario, module);
  const machines = scenario.nodes.filter(({ host }) => !host).map(({ id }) => id);
  const getLane = ({ node }: Entry) => {
    const { id, host = id } = scenario.nodes.find((other) => other.id === node) ?? {};
    return host === undefined ? -1 : machines.indexOf(host);
  };
  const leaderSpans = readSpans(labels, source.trace).filter(({ kind }) => kind === 'leader');
  const deposingIds = source.trace.flatMap((entry) =>
    entry.type === 'delivered' &&
    leaderSpans.some(({ node, endAt }) => node === entry.node && endAt === entry.at)
      ? getMessageId(entry)
      : [],
  );
  const notable = source.trace.filter(
    (entry) => entry.type !== 'sent' || !isRoutine?.(entry) || deposingIds.includes(getMessageId(entry)),
  );
  // A failure detector sends nothing but heartbeats.
  const hasMessages = notable.some(({ type, at }) => type === 'sent' && at >= (scenario.tryStartUs ?? 0));
  const trace = hasMessages ? notable : source.trace;
  const count = trace.filter(({ type }) => type === 'sent').length;
  const arrow = {
    on: { type: 'sent' },
    isDeciding: count <= MAX_BOLD_ARROWS,
    label: count > MAX_LABELLED_ARROWS ? '' : undefined,
  } as const;
  const lanes = Object.fromEntries(machines.map((id) => [id, capitalize(formatNode(scenario, id))]));
  const spec = { lanes, untilUs: 0, arrows: count > MAX_ARROWS ? [] : [arrow], bars: [], marks: [] };
  const answers = trace.filter((entry): entry is EntryOf<'completed'> => entry.type === 'completed');
  const diagram = readLaneDiagram(spec, { ...source, trace });
  // Among many arrows, the retries that a fault keeps losing would bury the rest.
  const arrows = diagram.arrows.filter((each) => count <= MAX_LABELLED_ARROWS || !isLostRetry(each));
  const weight = arrow.isDeciding ? 'deciding' : 'plain';
  function describeOmission(): string | undefined {
    if (count > MAX_ARROWS) return 'Too many messages to draw';
    if (trace.length < source.trace.length) return 'Routine messages aren’t drawn';
    return arrows.length < diagram.arrows.length ? 'Some lost messages aren’t drawn' : undefined;
  }
  return {
    ...diagram,
    note: describeOmission(),
    // No author has marked what a repeat causes, and it may be the second charge.
    arrows: arrows.map((each) =>
      each.weight === 'repeat' && !isLostRetry(each) ? { ...each, weight } : each,
    ),
    bars: leaderSpans.map(({ start, endAt, text, tone }) => ({
      lane: getLane(start),
      from: start.at,
      to: endAt,
      label: text,
      tone,
    })),
    marks:
      answers.length > MAX_MARKS ? [] : answers.flatMap((entry) => markAnswer(labels, entry, getLane(entry))),
  };
}
