import type { Context, Role } from '#/engine/sim';

export interface Update {
  /** Increases with every update, from 1. It jumps when the source restarts. */
  readonly sequenceNumber: number;
  /** When the update was created, on the source's clock. */
  readonly at: number;
  /** A short caption for the event or picture, or null if it has none. */
  readonly text: string | null;
}

/** The caption of a picture after the pizza was taken out. */
export const EMPTY_CAPTION = 'oven empty';

/** Each picture's caption in one word. */
export const SHORT_CAPTIONS: Readonly<Record<string, string>> = {
  'pizza raw': 'raw',
  'pizza done': 'done',
  'pizza burnt': 'burnt',
  [EMPTY_CAPTION]: 'empty',
};

export interface UpdateMessages {
  picture: Update;
  report: Update;
  /** A poll, and its replies. A conditional poll names the update that the screen shows. */
  question: Update | null;
  'not modified': null;
  answer: Update & { readonly isNew: boolean };
  /** A pushed update. */
  change: Update & { readonly isNew: boolean };
  'take out': null;
}

/** How the screen gets updates: by polling, by push, or both. */
export const DELIVERY_MODES = ['poll', 'push', 'both'] as const;

export interface UpdateParams {
  /** The camera's frame interval. If 0, the source sends only what the `report` operation gives it. */
  readonly pictureIntervalUs: number;
  readonly pictureBytes: number;
  /** When the pizza is done, or 0 if there is no oven. */
  readonly doneAtUs: number;
  readonly burntAtUs: number;
  readonly delivery: (typeof DELIVERY_MODES)[number];
  readonly pollIntervalUs: number;
  /** If false, the screen shows whichever update has arrived last. */
  readonly ignoresOlderUpdates: boolean;
  /** If true, a poll that would bring nothing new gets a short `not modified`. */
  readonly hasConditionalPolls: boolean;
  readonly answerBytes: number;
  readonly changeBytes: number;
}

export interface UpdateDisk {
  /** The time from the pizza being done until the screen showed it, in microseconds. */
  seen: number;
  'taken out': boolean;
  /** The tracker's newest update. */
  latest: Update;
}

export type UpdateContext = Context<UpdateMessages, UpdateParams, UpdateDisk>;
export type UpdateRole<State> = Role<State, UpdateMessages, UpdateParams, UpdateDisk>;
