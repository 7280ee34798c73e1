/** A line of a server's log: what it says, and the stamps by which people may sort it. */

import type { Hybrid, Json, Micros } from '#/sim';

/** Something that servers work on in turn. */
export interface Job {
  /** The call that began it: two jobs may have the same name. */
  readonly call: string;
  /** What people call it, such as "pizza 1". */
  readonly job: string;
  /** How many lines about the same job came before it, each the cause of the next. */
  readonly step: number;
}

export interface Line extends Job {
  /** "ordered". */
  readonly says: string;
  /** What the server's wall clock read, in microseconds. */
  readonly clock: Micros;
  /** Its Lamport number. */
  readonly number: number;
  /** Its timestamp, where servers give one: what the clock read, or a hybrid one. */
  readonly time?: Hybrid;
}

export const isCause = (line: Job, effect: Job): boolean =>
  line.call === effect.call && line.step === effect.step - 1;

export const LOG = 'log';

export const linesIn = (durable: Readonly<Record<string, Json>>): readonly Line[] =>
  (durable[LOG] as unknown as readonly Line[] | undefined) ?? [];

export const textOf = ({ job, says }: Pick<Line, 'job' | 'says'>): string => `${job} ${says}`;
