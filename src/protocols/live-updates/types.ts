import type { Context, Role } from '#/sim';

export interface Update {
  /** The sequence number, from 1. */
  readonly n: number;
  /** When the update was true, on the source's clock. */
  readonly at: number;
  /** A few words about the event or picture, or null if it has no caption. */
  readonly what: string | null;
}

export interface UpdateMessages {
  picture: Update;
  report: Update;
  /** A poll, and its reply. */
  question: null;
  answer: Update & { readonly isNew: boolean };
  /** A pushed update. */
  change: Update & { readonly isNew: boolean };
  'take out': null;
}

/** How the screen gets updates: by polling, by push, or both. */
export const DELIVERY_MODES = ['asks', 'is told', 'both'] as const;

export interface UpdateParams {
  /** The camera's frame interval. If 0, the source sends only what the `report` operation gives it. */
  readonly pictureEveryUs: number;
  readonly pictureBytes: number;
  /** When the pizza is done, or 0 if there is no oven. */
  readonly doneAtUs: number;
  readonly burntAtUs: number;
  readonly learns: (typeof DELIVERY_MODES)[number];
  /** The polling interval. */
  readonly askEveryUs: number;
  readonly answerBytes: number;
  readonly changeBytes: number;
}

export interface UpdateDisk {
  /** The delay with which the finished pizza was seen. */
  seen: number;
}

export type UpdateContext = Context<UpdateMessages, UpdateParams, UpdateDisk>;
export type UpdateRole<State> = Role<State, UpdateMessages, UpdateParams, UpdateDisk>;
