/** A computed picture: the plain JSON that the build hands to the page. The browser imports only this module. */

import type { Tone } from '#/engine/contracts';
import type { Status } from '#/engine/results/result';

/** One meaning per colour: `stored` is blue, `ok` teal, `waiting` amber and `harm` vermilion. */
export type { Tone };

export interface PictureControl {
  readonly name: string;
  /** The frame draws every type except `handle`, which the kind draws inside its drawing. */
  readonly type: 'slider' | 'choice' | 'switch' | 'steps' | 'handle';
  readonly label: string;
  /** The label of each position. */
  readonly options: readonly string[];
  /** The index of the option that the picture opens at. */
  readonly start: number;
}

/** The index of each control's option, by the control's name. */
export type Position = Readonly<Record<string, number>>;

export interface PictureVerdict {
  /** `running` is for a step before the end, and has no icon. */
  readonly status: Status;
  /** The bold sentence. */
  readonly headline: string;
  /** May be empty. */
  readonly reason: string;
}

interface LabLink {
  /** Names the run if its frame has several. Otherwise empty. */
  readonly label: string;
  /** The URL fragment, including `#`. */
  readonly hash: string;
}

/** What a picture shows at one position of its controls. */
export interface Frame<Drawing = unknown> {
  readonly drawing: Drawing;
  readonly verdict: PictureVerdict;
  readonly links: readonly LabLink[];
}

export interface ComputedPicture<Kind extends string = string, Shared = unknown, Drawing = unknown> {
  readonly kind: Kind;
  readonly caption: string;
  readonly controls: readonly PictureControl[];
  /** The part of the drawing that is the same in all frames. */
  readonly shared: Shared;
  /** In the order of `listPositions`. */
  readonly frames: readonly Frame<Drawing>[];
}

/** Lists every combination of options. The last control changes fastest. */
export const listPositions = (controls: readonly PictureControl[]): readonly Position[] =>
  controls.reduce<readonly Position[]>(
    (positions, { name, options }) =>
      positions.flatMap((position) => options.map((_, i) => ({ ...position, [name]: i }))),
    [{}],
  );

export const getStartPosition = (controls: readonly PictureControl[]): Position =>
  Object.fromEntries(controls.map(({ name, start }) => [name, start]));

/** Returns the position of the last step, or an empty position for a picture without steps. */
export const getLastStep = (controls: readonly PictureControl[]): Position =>
  Object.fromEntries(
    controls.filter(({ type }) => type === 'steps').map(({ name, options }) => [name, options.length - 1]),
  );

/** @throws {RangeError} If the position lacks a control, or is outside its options. */
export function getFrame<Drawing>(
  { controls, frames }: Pick<ComputedPicture<string, unknown, Drawing>, 'controls' | 'frames'>,
  position: Position,
): Frame<Drawing> {
  const index = controls.reduce((sum, { name, options }) => {
    const option = position[name] ?? -1;
    return option in options ? sum * options.length + option : Number.NaN;
  }, 0);
  const frame = frames[index];
  if (!frame) throw new RangeError(`The picture has no position ${JSON.stringify(position)}.`);
  return frame;
}

/** Describes a position by its labels: "Loss: 30 %, Retry: on". */
export const formatPosition = (controls: readonly PictureControl[], position: Position): string =>
  controls.map(({ name, label, options }) => `${label}: ${options[position[name] ?? -1]}`).join(', ');
