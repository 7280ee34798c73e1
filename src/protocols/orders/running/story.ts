/** What a lesson calls the parts of a stream of orders, and what it counts as harm. */

import type { GlyphName, Token } from '#/engine/contracts';
import type { RunningSystem } from '#/engine/running/running-system';
import type { Micros } from '#/engine/sim';
import type { StreamParams } from './roles';

/** What the app shows for an order. */
export type AppStatus = 'pending' | 'confirmed' | 'timed-out' | 'wrong-address';

interface Party {
  /** On the stage and in the lanes. */
  readonly label: string;
  /** Within a sentence. */
  readonly name: string;
  /** Names its line of the stage's table. */
  readonly caption: string;
  /** Without one, it is a person. */
  readonly glyph?: GlyphName;
}

export interface Story extends Pick<RunningSystem, 'gapUs' | 'statusNames' | 'sliders'> {
  readonly playbackUsPerSecond: Micros;
  readonly delayUs: Micros;
  readonly params: Partial<StreamParams>;
  /** The harm that can come with giving up: an order that never arrives, or one that is called “not sent” but did. */
  readonly timeoutHarm?: 'lost' | 'mislabelled';
  readonly client: Party;
  readonly server: Party;
  /** Names the strip, which has room for six letters. */
  readonly stripLabel: string;
  /** Stands beside the client. */
  readonly person?: string;
  readonly nouns: Readonly<Record<'order' | 'request' | 'reply' | 'key', string>>;
  /** A status on the stage, and what the client has done to get there. */
  readonly statuses: Readonly<Record<AppStatus, { readonly label: string; readonly verb: string }>>;
  /** In the lanes, for the first time that the server does the work, and for any later time. */
  readonly workLabels: readonly [first: string, again: string];
  /** Says how often the server has done an order's work, as a clause. */
  describeWork(count: number): string;
  drawWork(count: number, hasKey: boolean): Pick<Token, 'text' | 'glyph'>;
  /** Says instead that it was done once, after a newer order, in a story in which that matters. */
  describeOvertaking?(orderNumber: number): string;
}
