import {
  canEnd,
  getLatestEdgeUs,
  getSpan,
  getSpanFrom,
  hasFixedDuration,
  placeFaults,
} from '#/course/puzzles/fault-spans';
import {
  addMoves,
  type Fault,
  getTargetKey,
  isLasting,
  type LastingFault,
  type LiveMove,
} from '#/course/puzzles/live-moves';
import type { LiveSystem } from '#/course/schema/sandbox';
import type { Micros } from '#/engine/sim';
import type { Player } from '#/web/player';

export interface PlayedTry {
  readonly system: LiveSystem;
  readonly player: Pick<Player, 'now' | 'store'>;
  readonly moves: readonly LiveMove[];
  /** Where the learner has paused the run, or null. */
  readonly pausedUs: Micros | null;
}

/** The moves after a change, and where playback goes on. */
export type Edit = readonly [moves: readonly LiveMove[], fromUs?: Micros | undefined];

/** Decides when new faults begin, and what repairing does. */
export function createFaultTiming({ system, player, moves, pausedUs }: PlayedTry) {
  const getNow = () => Math.min(pausedUs ?? Math.round(player.now()), getLatestEdgeUs(system));
  /** In a puzzle, nobody needs a quick finger. In the Lab, a learner reacts to what they see, such as a new leader. */
  const beginsNow = () =>
    pausedUs !== null ||
    (system.editsAtPlayhead === true && (system.isContinuous || !player.store.getState().hasEnded));
  const listOwn = (fault: Fault) =>
    moves.filter(isLasting).filter((move) => getTargetKey(move) === getTargetKey(fault));
  const canRepair = (fault: Fault) => !hasFixedDuration(system) && canEnd(system, fault);

  /** Returns the move that doing a fault again would end. One that can't be repaired counts at any time. */
  function findCurrent(fault: LastingFault): LastingFault | undefined {
    const holding = listOwn(fault).find((move) => {
      const { fromUs, toUs } = getSpan(system, moves, move);
      return fromUs <= getNow() && getNow() < (toUs ?? Infinity);
    });
    return holding ?? (canRepair(fault) || pausedUs !== null ? undefined : listOwn(fault).at(-1));
  }

  function begin(faults: readonly LastingFault[]): Edit {
    const [first] = faults;
    if (!first) return [moves];
    // The default span would swallow an earlier fault that the learner has repaired.
    const wasRepaired = faults.flatMap(listOwn).some(({ span }) => (span?.toUs ?? Infinity) <= getNow());
    if (!beginsNow() && !wasRepaired) return [addMoves(moves, faults)];
    const fromUs = Math.min(getNow(), getLatestEdgeUs(system) - (system.faultDurationUs ?? 0));
    return [placeFaults(system, moves, faults, getSpanFrom(system, first, fromUs)), fromUs];
  }

  /** A fault that has only just begun, or can't be repaired, is removed. */
  function end(faults: readonly LastingFault[]): Edit {
    const current = faults.flatMap((fault) => findCurrent(fault) ?? []);
    const toUs = getNow();
    const ended = current.reduce((changed, move) => {
      const { fromUs } = getSpan(system, moves, move);
      if (canRepair(move) && fromUs < toUs) return placeFaults(system, changed, [move], { fromUs, toUs });
      return changed.filter((other) => other !== move);
    }, moves);
    return current.every(canRepair) ? [ended, toUs] : [ended];
  }

  return {
    getNow,
    beginsNow,
    begin,
    end,
    hasAll: (faults: readonly LastingFault[]) => faults.every(findCurrent),
  };
}
