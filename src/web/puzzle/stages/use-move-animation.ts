/** Animates the last move of a play. The move itself takes no virtual time, so this runs on the wall clock. */

import { useEffect, useMemo, useState } from 'react';
import { isSameMessage } from '#/course/puzzles/deciding-event';
import { getToken } from '#/course/puzzles/describe-play';
import type { Play } from '#/course/puzzles/play';
import type { Token } from '#/engine/contracts';
import type { EntryOf, Micros, View } from '#/engine/sim';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';

const PHASE_MS = 420;
const CRASH_MS = 900;
/** A long chain of messages that deliver themselves is cut short. */
const MAX_PHASES = 4;

interface Flight {
  readonly sent: EntryOf<'sent'>;
  readonly token: Token;
  readonly isLost: boolean;
}

/** A part of a move: time passes, or some messages fly together. */
interface Phase {
  /** The state that is drawn meanwhile. */
  readonly view: View;
  readonly untilUs: Micros;
  readonly flights: Flight[];
  /** A crash is a phase of its own, because a restart in the same move would hide it. */
  readonly crash?: EntryOf<'crashed'>;
}

function listPhases(play: Play): readonly Phase[] {
  const { views, view: end, trace, position } = play;
  const move = play.moves.at(-1);
  const phases: Phase[] =
    move?.type === 'wait' ? [{ view: views[0] as View, untilUs: end.at, flights: [] }] : [];
  for (const entry of position.entries) {
    if (entry.type === 'crashed') {
      const view = views.find(({ index }) => index === entry.event) as View;
      phases.push({ view, untilUs: view.at, flights: [], crash: entry });
    }
    if ((entry.type !== 'delivered' && entry.type !== 'dropped') || end.at - entry.at > 1000) continue;
    // A dropped message is crossed out where it waited.
    if (entry.type === 'dropped' && entry.reason === 'dropped manually') continue;
    const sent = trace.findLast(
      (other): other is EntryOf<'sent'> => other.type === 'sent' && isSameMessage(other, entry),
    );
    const token = sent && getToken(play, sent);
    if (!sent || !token) continue;
    const flight = { sent, token, isLost: entry.type === 'dropped' && entry.reason !== 'receiver down' };
    const current = phases.at(-1);
    const view = views.find(({ index }) => index === entry.event - 1) as View;
    if (current && sent.id < current.view.entries) current.flights.push(flight);
    else phases.push({ view, untilUs: view.at, flights: [flight] });
  }
  return phases.slice(0, MAX_PHASES);
}

const getDurationMs = ({ crash }: Phase) => (crash ? CRASH_MS : PHASE_MS);

export interface AnimationFrame extends Phase {
  /** Within the phase, from 0 to 1. The canvas asks on each frame, so React renders only once per phase. */
  readonly getProgress: () => number;
  /** True if the play came about by one move, and not by a jump such as Undo. */
  readonly isAnimated: boolean;
  readonly isOver: boolean;
}

/** Returns what to draw now. A new move cuts the last animation short, so that a tap never waits. */
export function useMoveAnimation(play: Play): AnimationFrame {
  const prefersReducedMotion = useReducedMotion();
  let [state, setState] = useState({ play, isAnimated: false, index: 0 });
  if (state.play !== play) {
    state = { play, isAnimated: play.previous === state.play && !prefersReducedMotion, index: 0 };
    setState(state);
  }
  const { isAnimated, index } = state;
  const phases = useMemo(() => (isAnimated ? listPhases(play) : []), [play, isAnimated]);
  const phase = phases[index];
  const getProgress = useMemo(() => {
    const startMs = performance.now();
    return () => (phase ? Math.min(1, (performance.now() - startMs) / getDurationMs(phase)) : 1);
  }, [phase]);
  useEffect(() => {
    if (!phase) return;
    const advance = () =>
      setState((current) => (current.play === play ? { ...current, index: index + 1 } : current));
    const timer = setTimeout(advance, (1 - getProgress()) * getDurationMs(phase));
    return () => clearTimeout(timer);
  }, [play, phase, index, getProgress]);
  const shown = phase ?? { view: play.view, untilUs: play.view.at, flights: [] };
  return { ...shown, getProgress, isAnimated, isOver: !phase };
}
