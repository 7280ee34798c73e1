/** Where a learner can drag a round's handle, and which handles an attack offers its author. */

import { greatest, least, range } from 'd3-array';
import { ms } from '#/engine/units';
import { listMoveBars } from './fault-bars';
import { getSpan } from './fault-spans';
import { listHeads } from './list-goal-tries';
import type { Try } from './list-tries';
import { findSlider, judgeTry, parseTry, withSliderValue } from './live';
import { getLiveMoveId, isLasting, type LastingFault, type LiveMove } from './live-moves';
import {
  getDelayRange,
  getRoundResult,
  type Handle,
  type LoadedRound,
  listFaults,
  listHeldMoves,
  setSwitch,
  withDelay,
} from './rounds';

/** A handle's places, from 0 at the left end of its axis or slider to 1 at the right. */
export interface Track {
  /** The place of the attack. */
  readonly share: number;
  /** Returns the attack with its handle at a place, or null if it can't go there. */
  moveTo(share: number): Try | null;
}

function createSliderTrack(
  value: number,
  min: number,
  max: number,
  step: number,
  set: (value: number) => Try,
) {
  const toValue = (share: number) => min + step * Math.round((share * (max - min)) / step);
  return {
    share: (value - min) / (max - min),
    moveTo: (share: number) => set(Number(Math.min(max, toValue(share)).toFixed(6))),
  };
}

function createUncheckedTrack(loaded: LoadedRound, handle: Handle): Track | undefined {
  const { system, module, attack } = loaded;
  const { fromUs, toUs } = system.faultWindow;
  const toShare = (atUs: number) => (atUs - fromUs) / (toUs - fromUs);
  const toTime = (share: number) => ms * Math.round((fromUs + share * (toUs - fromUs)) / ms);
  const held = listHeldMoves(attack, handle);
  switch (handle.type) {
    case 'slider': {
      const slider = findSlider(system);
      if (!slider) return undefined;
      const value = attack.find((move) => move.type === 'slider')?.value ?? slider.start;
      const set = (changed: number) => withSliderValue(system, attack, changed);
      return createSliderTrack(value, slider.min, slider.max, slider.step, set);
    }
    case 'delay': {
      const { stepUs, maxUs } = getDelayRange(loaded, handle);
      const { delayUs } = held[0] as LiveMove & { type: 'delay' };
      return createSliderTrack(delayUs, stepUs, maxUs, stepUs, (us) => withDelay(attack, handle, us));
    }
    case 'late': {
      const [head] = listHeads(system, module, attack);
      return head && { share: toShare(head.atUs), moveTo: (share) => head.moveTo(toTime(share)) };
    }
    case 'time': {
      const old = getSpan(system, attack, held[0] as LastingFault);
      function moveTo(share: number): Try {
        const span = { fromUs: toTime(share), toUs: old.toUs && toTime(share) + old.toUs - old.fromUs };
        return attack.map((move) => (held.includes(move) ? { ...move, span } : move));
      }
      return { share: toShare(old.fromUs), moveTo };
    }
  }
}

/** Returns undefined if the handle isn't drawn, as for a late message that the lanes leave out. */
export function createTrack(loaded: LoadedRound, handle: Handle): Track | undefined {
  const track = createUncheckedTrack(loaded, handle);
  return (
    track && {
      share: track.share,
      moveTo(share) {
        const moves = share >= 0 && share <= 1 ? track.moveTo(share) : null;
        return moves && parseTry(loaded.system, loaded.module, moves.map(getLiveMoveId));
      },
    }
  );
}

/** Judges an attack with the round's safeguard on. */
export const judgeWithSafeguard = (loaded: LoadedRound, moves: Try) =>
  getRoundResult(loaded, judgeTry(loaded.system, loaded.module, setSwitch(loaded.safeguard, moves, true)));

function listHandles({ system, module, attack }: LoadedRound): Handle[] {
  const faults = listFaults(attack);
  const { trace } = judgeTry(system, module, attack).run;
  const ofBars = listMoveBars(system, module, attack, trace).flatMap(({ moves }): Handle[] => {
    const indices = moves.map((move) => faults.indexOf(move));
    const [fault] = moves;
    return [
      ...(fault && isLasting(fault) ? [{ type: 'time', indices } as const] : []),
      ...(fault?.type === 'delay' || fault?.type === 'late' ? [{ type: fault.type, indices }] : []),
    ];
  });
  return findSlider(system) ? [...ofBars, { type: 'slider', indices: [] }] : ofBars;
}

const STEPS = 40;
/** How far a suggested start is from any harm, in steps. */
const MIN_DISTANCE = 5;
const SIGNS = { protected: '#', 'still broken': '!', untested: '.', harmless: '.', broken: '#' } as const;

/**
 * Drags each handle of a round's attack along its track, and suggests a harmless start near the widest winning range.
 * @returns For each handle, a sign for each place: `.` is harmless, `#` is stopped by the safeguard, and `!` is not.
 */
export function surveyHandles(loaded: LoadedRound) {
  return listHandles(loaded).flatMap((handle) => {
    const track = createTrack(loaded, handle);
    if (!track) return [];
    const tries = range(STEPS + 1).map((step) => track.moveTo(step / STEPS));
    const signs = tries
      .map((moves) => (moves ? SIGNS[judgeWithSafeguard(loaded, moves).state] : ' '))
      .join('');
    const widest = greatest(signs.matchAll(/#+/g), ([run]) => run.length);
    const middle = widest && widest.index + (widest[0].length >> 1);
    const starts = range(STEPS + 1).filter(
      (i) =>
        signs[i] === '.' && !/[#!]/.test(signs.slice(Math.max(0, i - MIN_DISTANCE + 1), i + MIN_DISTANCE)),
    );
    const start = middle === undefined ? undefined : least(starts, (i) => Math.abs(i - middle));
    const getTry = (i: number | undefined) => (i === undefined ? null : (tries[i] ?? null));
    return { handle, signs, start: getTry(start), attack: getTry(middle) };
  });
}
