/** The cards of a picture: what a node holds, as rows of tokens. */

import type { IconName } from '#/engine/contracts/labels';
import type { Tone } from './computed-picture';

export type PictureIcon = IconName | 'ok' | 'waiting' | 'wrong' | 'leader' | 'crashed' | 'paused';

export interface Token {
  readonly text: string;
  readonly icon?: PictureIcon;
  /** Defaults to `plain`. Get `harm` from `run.mark`. */
  readonly tone?: Tone;
  /** `hole` is a dashed outline where something is missing, and `solid` stands out. Defaults to a tint. */
  readonly look?: 'hole' | 'solid';
}

export interface PictureCard {
  readonly icon: PictureIcon;
  readonly title: string;
  readonly lists: readonly { readonly label: string; readonly tokens: readonly Token[] }[];
}
