/** Three or five servers with Alice beside them, drawn from a judge's facts instead of a run's history. */

import type { Mark, Point, SceneRun } from '#/engine/contracts';
import { asMessage, getRoleNodes } from '#/engine/contracts/selectors';
import { type RunningSystem, STATUS_TONES } from '#/engine/running/running-system';
import type { EntryOf } from '#/engine/sim';
import { drawCaptionedServer, electionScene } from '../scenes/election-scene';
import { SERVER_BODY } from '../scenes/triangle';
import type { RaftMessages } from '../types';
import type { ElectionFacts } from './election-judge';
import type { ServerCount } from './election-log';

interface Seat {
  readonly at: Point;
  /** From the server's centre. */
  readonly crashButton: Point;
  /** Links pass below it, where its caption would be. */
  readonly hasCaptionAbove?: boolean;
}

interface Layout {
  readonly size: Point;
  readonly seats: Readonly<Record<string, Seat>>;
  readonly note: { readonly at: Point; readonly align?: 'end' };
}

export const LAYOUTS: Readonly<Record<ServerCount, Layout>> = {
  3: {
    size: [400, 220],
    seats: {
      S1: { at: [200, 60], crashButton: [-56, -6] },
      S2: { at: [62, 157], crashButton: [-44, -36] },
      S3: { at: [338, 157], crashButton: [44, -36] },
    },
    note: { at: [200, 210] },
  },
  5: {
    size: [400, 360],
    seats: {
      S1: { at: [200, 60], crashButton: [-56, -6] },
      S2: { at: [350, 152], crashButton: [28, 52], hasCaptionAbove: true },
      S3: { at: [293, 297], crashButton: [56, 0] },
      S4: { at: [107, 297], crashButton: [-56, 0] },
      S5: { at: [50, 152], crashButton: [-28, 52], hasCaptionAbove: true },
    },
    note: { at: [398, 12], align: 'end' },
  },
};

/** Moves a server's caption above its body, and above its crown if it has one. */
function raiseCaption(marks: readonly Mark[], node: string, { at }: SceneRun): Mark[] {
  const dy = marks.some(({ type }) => type === 'glyph') ? -66 : -52;
  return marks.map((mark) =>
    mark.type === 'text' && mark.isLight ? { ...mark, at: at(node, 0, dy) } : mark,
  );
}

function drawAlice({ latest }: ElectionFacts, { at }: SceneRun): Mark[] {
  const node = 'alice';
  const mood = latest?.server === null ? 'annoyed' : 'calm';
  const marks: Mark[] = [
    { type: 'person', node, at: at(node), name: 'Alice', mood, size: 44 },
    { type: 'text', node, at: at(node, 0, 31), text: 'Alice', size: 15 },
  ];
  if (!latest) return marks;
  const text = latest.server ? `last answer: ${latest.server}` : 'no answer';
  const tone = STATUS_TONES[latest.status];
  return [...marks, { type: 'text', node, at: at(node, 25, -10), align: 'start', text, tone, size: 15 }];
}

function draw(layout: Layout, facts: ElectionFacts, run: SceneRun): Mark[] {
  const { leaders, lastWonTerm } = facts;
  const rivals = leaders.filter((one) => leaders.some((other) => other !== one && other.term === one.term));
  const servers = getRoleNodes(run.view, 'server').flatMap((server) => {
    const isRival = rivals.some(({ node }) => node === server.id);
    const marks = drawCaptionedServer(run, server, { lastWonTerm, tone: isRival ? 'failed' : 'stored' });
    return layout.seats[server.id]?.hasCaptionAbove ? raiseCaption(marks, server.id, run) : marks;
  });
  const note = rivals[0]
    ? ({
        text: `${rivals.filter(({ term }) => term === rivals[0]?.term).length} leaders in term ${rivals[0].term}`,
        tone: 'failed',
        size: 16,
      } as const)
    : { text: 'Ring: time until an election', size: 14, isLight: true };
  return [...servers, ...drawAlice(facts, run), { type: 'text', ...layout.note, ...note }];
}

export const createElectionsScene = (layout: Layout): RunningSystem<ElectionFacts>['scene'] => ({
  size: layout.size,
  place: () => ({
    ...Object.fromEntries(Object.entries(layout.seats).map(([id, { at }]) => [id, { at, ...SERVER_BODY }])),
    alice: { at: [26, 26], shape: 'none', size: [44, 44] },
  }),
  isQuietLink: (a, b) => a === 'alice' || b === 'alice',
  draw: (facts, run) => draw(layout, facts, run),
  drawMessage(message, run) {
    const token = electionScene.drawMessage(message, run);
    return token ?? (message.kind === 'Appended' ? { tone: 'ok', size: 8 } : null);
  },
});

export function nameMessage(message: EntryOf<'sent'>): string {
  const { kind, body } = asMessage<RaftMessages>(message);
  if (kind === 'RequestVote') return 'vote?';
  if (kind === 'Vote') return body.voteGranted ? 'yes' : 'no';
  if (kind === 'Appended') return body.success ? 'confirm' : `no, term ${body.term}`;
  return kind === 'AppendEntries' ? 'heartbeat' : kind;
}
