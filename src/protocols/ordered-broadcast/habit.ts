/** What the person at a screen does by habit: when a certain post comes up, they wait a little, look again, and write. */

import type { Context, Json } from '#/sim';
import { type Post, shownAt } from './post';

export interface Habit {
  /** The text that they respond to, and what they write then. */
  readonly to: string;
  readonly says: string;
  /** They keep quiet if this is on their screen by then. */
  readonly unless?: string;
  /** How long they wait; the parameter `replyUs` where left out. */
  readonly afterUs?: number;
}

const KEY = 'habit';

export const habitIn = (durable: Readonly<Record<string, Json>>): Habit | null =>
  (durable[KEY] as unknown as Habit | undefined) ?? null;

const habitOf = (ctx: Context): Habit | null => (ctx.durable(KEY) as unknown as Habit | undefined) ?? null;

/** A post has come up on the screen. */
export function notice(ctx: Context, { text }: Post): void {
  const habit = habitOf(ctx);
  if (habit?.to === text) ctx.after('answer by habit', habit.afterUs ?? (ctx.params.replyUs as number));
}

/** What they write now that they have waited; null if they have seen a reason not to. */
export function responds(ctx: Context): string | null {
  const habit = habitOf(ctx);
  if (habit === null || shownAt(ctx).some(({ text }) => text === habit.unless)) return null;
  return habit.says;
}
