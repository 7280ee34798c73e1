/** A display gives a run's icons and message wording, for lanes and for the default scene. It only returns data. */

import type { Json, Micros, NodeView, Params, View } from '#/engine/sim';
import type { RunSnapshot, Subject } from './spec';

/** Each colour has one meaning: `stored` is blue, `ok` teal, `waiting` amber, `harm` red and `plain` grey. */
export type Tone = 'plain' | 'stored' | 'ok' | 'waiting' | 'harm';

/** A scene gets red only from `SceneRun.mark`, so that it can't disagree with the result. */
export type SceneTone = Exclude<Tone, 'harm'> | Harmed;

/** The status `wrong`. It is branded, so that a scene can get it only from `DisplayRun.mark`. */
export type Harmed = 'wrong' & { readonly fromResult: true };

/** The keys of `CARD_ICONS` in `ui/card-icons.ts`. */
export type IconName =
  | ('user' | 'users' | 'phone' | 'browser' | 'server' | 'database' | 'router' | 'globe' | 'monitor')
  | ('lock' | 'clock' | 'card' | 'banknote' | 'receipt' | 'pizza' | 'kitchen' | 'dish' | 'camera' | 'mail')
  | ('store' | 'parcel' | 'warehouse' | 'plane' | 'hotel' | 'car' | 'star' | 'address-book');

/** The keys of `GLYPHS` in `web/drawing/glyphs.ts`. */
export type GlyphName =
  | ('pizza' | 'raw-pizza' | 'burnt-pizza' | 'sushi' | 'taco' | 'dish' | 'parcel' | 'lamp-on' | 'lamp-off')
  | ('scissors' | 'router' | 'book' | 'office' | 'train' | 'ferry')
  | ('cheese' | 'ham' | 'flour' | 'tombstone' | 'disk')
  | ('coin' | 'banknote' | 'card' | 'receipt' | 'ticket' | 'seat' | 'bed' | 'plane' | 'car')
  | ('document' | 'table' | 'dining-table' | 'mail' | 'photo' | 'chat' | 'lock' | 'key' | 'phone' | 'user')
  | ('crown' | 'star' | 'heart' | 'door' | 'browser');

interface DisplayContext {
  readonly params: Params;
  /** Returns a node's display name. */
  readonly getName: (node: string) => string;
}

/** A run at the cursor. */
export interface DisplayRun extends DisplayContext {
  readonly view: View;
  /** The cursor's time, at or after `view.at`. May be fractional. */
  readonly now: Micros;
  readonly hasEnded: boolean;
  /** Computed on first use, in time proportional to the length of the run. */
  readonly history: RunSnapshot;
  /**
   * Returns `wrong` if the run's result names any of these requests or effects as harmed, and else `otherwise`.
   * This is the only way for a mark to become red, so that the stage and the result can't disagree.
   */
  readonly mark: <Other>(
    subjects: Subject | readonly Subject[] | undefined,
    otherwise: Other,
  ) => Harmed | Other;
}

type RawMessage = { readonly kind: string; readonly body: Json };

export interface Display {
  /** The icon of each lane, by node id or else by role. Defaults to `server`. */
  readonly icons?: Readonly<Record<string, IconName>>;
  /**
   * For the default scene: what a node's box shows, instead of the facts that its role describes. A line without a
   * tone is a light label.
   */
  readonly listLines?: (
    node: NodeView,
    run: DisplayRun,
    maxLines: number,
  ) => readonly { readonly text: string; readonly tone?: SceneTone | undefined }[];
  /** Says what a message carries, in at most 18 characters. Null means the label of its kind. */
  readonly formatMessage?: (message: RawMessage, context: DisplayContext) => string | null;
  /** True for a reply that says no. */
  readonly isRefusal?: (message: RawMessage) => boolean;
}

const MAX_MESSAGE_LENGTH = 18;

/** Returns `text` if it is short enough for a message, or else `fallback`. */
export const fitMessage = (text: string, fallback: string): string =>
  text.length <= MAX_MESSAGE_LENGTH ? text : fallback;
