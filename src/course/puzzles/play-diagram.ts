/** What the timeline shows of a play. Moves have no durations, so its times count steps: moves and drops. */

import { bisectRight } from 'd3-array';
import { readMessages } from '#/engine/presentation/read-trace';
import type { Entry } from '#/engine/sim';
import type { TimelineSpec } from '../schema/puzzle';
import { readDefaultDiagram } from './default-diagram';
import { type LaneDiagram, readLaneDiagram } from './lane-diagram';
import type { Play } from './play';

/** How far a message that hasn't arrived reaches past the last step. */
export const PENDING_STEPS = 0.4;

/** Returns a play's trace with steps for times. The events of a move share the step that leads to its number. */
export function getStepTrace({ trace, path, network }: Play): readonly Entry[] {
  const getMachine = (node: string) => network.scenario.nodes.find(({ id }) => id === node)?.host ?? node;
  const ends = path.map(({ view }) => view.index);
  // If these took time, a write would be marked after the update that carries it has left.
  const isInstant = (entry: Entry) =>
    (entry.type === 'delivered' && getMachine(entry.from) === getMachine(entry.to)) ||
    (entry.type === 'command' && (entry.command.verb === 'hold' || entry.command.verb === 'drop'));
  const instantEvents = trace.filter(isInstant).map(({ event }) => event);
  const getRank = (event: number) => event - bisectRight(instantEvents, event);
  return trace.map((entry) => {
    const move = ends.findIndex((end) => entry.event <= end);
    if (move === 0) return { ...entry, at: 0 };
    const last = getRank(ends[move] ?? 0);
    const length = Math.max(1, last - getRank(ends[move - 1] ?? 0));
    return { ...entry, at: move - (last - getRank(entry.event)) / length };
  });
}

/** Leaves out the messages that had ended before the first move, and those that a newer one has replaced. */
function omitUnplayed({ network, moves, view }: Play, trace: readonly Entry[]): readonly Entry[] {
  const droppedIds = moves.flatMap((move) => (move.type === 'drop' ? move.message.sent.id : []));
  const unplayedIds = readMessages(network.module.labels, trace, view)
    .filter(({ end }) => end?.at === 0 || (end?.type === 'dropped' && end.reason === 'dropped manually'))
    .map(({ start }) => start.id)
    .filter((id) => !droppedIds.includes(id));
  return trace.filter(({ id }) => !unplayedIds.includes(id));
}

/** @param spec Without it, the lanes have every message that the stage draws, because any may be a move. */
export function readPlayDiagram(play: Play, spec?: TimelineSpec): LaneDiagram {
  const { scenario, module } = play.network;
  const trace = getStepTrace(play);
  const at = play.moves.length + PENDING_STEPS;
  const messages = play.view.messages.map((message) => ({ ...message, leftAt: at, arrivesAt: at }));
  const source = {
    scenario: { ...scenario, tryStartUs: 0 },
    module,
    trace: spec ? trace : omitUnplayed(play, trace),
    view: { ...play.view, at, messages },
    judge: play.createJudge(),
  };
  const diagram = spec ? readLaneDiagram(spec, source) : readDefaultDiagram(source, () => false);
  // The axis has room for further moves, about which nothing is known.
  const clip = <Period extends { to: number }>(period: Period) => ({
    ...period,
    to: Math.min(period.to, at),
  });
  const { bars, outages, splits } = diagram;
  return { ...diagram, bars: bars.map(clip), outages: outages.map(clip), splits: splits.map(clip) };
}
