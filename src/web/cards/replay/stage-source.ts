import type { Reaction } from '#/course/schema/puzzle';
import type { RunDescription } from '#/engine/cards/describe-run';
import type { Property } from '#/engine/cards/promises';
import { createInitialState } from '#/engine/cards/state';
import type { NodePlace } from '#/engine/contracts';
import type { Shape } from '#/web/drawing/shapes';
import type { Moment } from '../bands/stage-tokens';
import type { Wording } from './stage-words';

/** A design's run, and what it is to show. */
export interface StageSource extends Wording {
  /** Null shows the initial state. */
  readonly run: RunDescription | null;
  /** What the run breaks. Its last frame shows the harm. */
  readonly broken?: Property | undefined;
  readonly reaction?: Reaction | undefined;
  /** In a run that breaks nothing: the event in which a safeguard does its work. */
  readonly safeguard?: { readonly index: number; readonly text: string } | undefined;
}

/** The drawing on one side of the cards: the users, or the parts that aren't services. */
export interface Band {
  readonly height: number;
  /** The y of the side that faces the cards. */
  readonly edge: number;
  /** By name. */
  readonly places: ReadonlyMap<string, NodePlace>;
  /** Draws the moment after this many events. */
  readonly draw: (eventCount: number) => Shape[];
}

export function getMoment({ program, looks, brief, run, broken }: StageSource, eventCount: number): Moment {
  const events = run?.events.slice(0, eventCount) ?? [];
  const state = events.at(-1)?.state ?? createInitialState(program);
  return {
    program,
    looks,
    brief,
    events,
    state,
    broken: eventCount === run?.events.length ? broken : undefined,
  };
}
