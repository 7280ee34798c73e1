/** Where news comes from: a camera that takes pictures by the clock, or a courier who reports when something has happened. */

import type { Context, Json, Role } from '#/sim';

/** What is known of something: the how-many-th news it is, and when it was true, by the clock of its source. */
export interface News {
  readonly n: number;
  readonly at: number;
  /** What has happened, or what a picture shows, in a few words; null where nothing is said of it. */
  readonly what: string | null;
}

export interface SourceState {
  sent: number;
  /** When it sent the last, by its own clock. */
  at: number;
  what: string | null;
  /** The pizza has been taken out of the oven. */
  isOut: boolean;
}

function tell(ctx: Context, state: SourceState, kind: string, what: string | null, bytes: number): void {
  const to = ctx.nodes('tracker')[0] ?? ctx.nodes('screen')[0];
  if (to === undefined) return;
  state.what = what;
  state.at = ctx.monotonic();
  ctx.send(to, kind, { n: ++state.sent, at: state.at, what }, bytes);
}

/** What the camera has before it; null where there is no oven. */
function inTheOven(ctx: Context, { isOut }: SourceState): string | null {
  const { doneAtUs, burntAtUs } = ctx.params as { doneAtUs: number; burntAtUs: number };
  if (doneAtUs === 0) return null;
  if (isOut) return 'oven empty';
  const now = ctx.monotonic();
  return now < doneAtUs ? 'pizza raw' : now < burntAtUs ? 'pizza done' : 'pizza burnt';
}

export const source: Role = {
  init(ctx): SourceState {
    const everyUs = ctx.params.pictureEveryUs as number;
    if (everyUs > 0) ctx.after('picture', everyUs);
    return { sent: 0, at: 0, what: null, isOut: false };
  },
  onTimer(ctx, state: SourceState) {
    tell(ctx, state, 'picture', inTheOven(ctx, state), ctx.params.pictureBytes as number);
    ctx.after('picture', ctx.params.pictureEveryUs as number);
  },
  /** Somebody has seen that the pizza is done. */
  onMessage(_, state: SourceState) {
    state.isOut = true;
  },
  onInvoke(ctx, state: SourceState, op) {
    tell(ctx, state, 'report', String(op.value ?? 'news'), 500);
    ctx.complete(op.id, 'ok', { as: 'value', value: null });
  },
  describe: ({ sent, what }: SourceState) => ({
    words: sent === 0 ? 'nothing yet' : (what ?? (sent === 1 ? '1 picture' : `${sent} pictures`)),
    facts: [{ name: 'sent', value: String(sent) }],
  }),
};

export const newsIn = (body: Json): News => body as unknown as News;
