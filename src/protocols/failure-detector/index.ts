/**
 * One node asks all others, again and again, "are you there?"; the others answer. It is the smallest world in
 * which silence can be seen: the asker knows who answered, and cannot know why somebody did not.
 */

import type { Context, Json, NodeId, Role } from '#/sim';
import type { ProtocolModule } from '../module';
import { heard, heardFrom } from './tell';
import { declareDead, watches, welcomeBack } from './verdicts';
import { verdicts, verdictsSoFar } from './verdicts-told';

export interface Peer {
  /** Questions asked and not answered since the last answer. */
  readonly unanswered: number;
  /** How long nothing has been heard, as far as the asker has waited: microseconds. */
  readonly silentUs: number;
  /** The number of the last question, so that an answer to an earlier one is known for what it is. */
  readonly question: number;
  /** Only while the asker holds it for dead: since when, by the asker's own clock. */
  readonly deadSinceUs?: number;
}

export interface AskerState {
  peers: Record<string, Peer>;
}

const silent: Peer = { unanswered: 0, silentUs: 0, question: 0 };

function askAll(ctx: Context, state: AskerState): void {
  for (const peer of ctx.nodes('answerer')) {
    const before = state.peers[peer] ?? silent;
    const question = before.question + 1;
    state.peers[peer] = { ...before, unanswered: before.unanswered + 1, question };
    ctx.send(peer, 'question', question);
    ctx.after(`wait for ${peer}`, ctx.params.patienceUs as number, peer);
  }
  if (ctx.params.again) ctx.after('ask', ctx.params.everyUs as number);
}

function giveUpOn(ctx: Context, state: AskerState, peer: NodeId): void {
  const before = state.peers[peer] ?? silent;
  const patience = ctx.params.patienceUs as number;
  const silentUs = patience + (before.unanswered - 1) * (ctx.params.everyUs as number);
  if (before.silentUs === 0) ctx.note(`${ctx.self} has heard nothing from ${peer} in time.`);
  const isDead = watches(ctx.params) && before.unanswered >= (ctx.params.limit as number);
  const isNews = isDead && before.deadSinceUs === undefined;
  if (isNews) declareDead(ctx, peer, silentUs);
  state.peers[peer] = { ...before, silentUs, ...(isNews ? { deadSinceUs: ctx.monotonic() } : {}) };
}

/** Of the only one there is to ask: it needs no name. */
const saidOfOne = ({ unanswered, silentUs }: Peer): string => {
  if (silentUs > 0) return 'hears nothing';
  return unanswered > 0 ? 'asks: are you there?' : 'heard “yes”';
};

const said = (peer: string, { unanswered, silentUs, question }: Peer): string => {
  if (silentUs > 0) return `${peer}: no answer, since ${silentUs / 1000} ms`;
  return question === 1 && unanswered === 1 ? `${peer}: asked` : `${peer} answered`;
};

/** Of more than two there is room only for those that are missing. */
function saidOfMany(peers: readonly [string, Peer][]): string {
  const dead = peers.flatMap(([name, { deadSinceUs }]) => (deadSinceUs === undefined ? [] : [name]));
  if (dead.length > 0) return `dead: ${dead.join(', ')}`;
  const silent = peers.flatMap(([name, { silentUs }]) => (silentUs > 0 ? [name] : []));
  return silent.length > 0 ? `no answer: ${silent.join(', ')}` : 'all answer';
}

function saidOf(peers: readonly [string, Peer][]): string {
  const [only] = peers;
  if (only && peers.length === 1) return saidOfOne(only[1]);
  return peers.length > 2 ? saidOfMany(peers) : peers.map(([name, peer]) => said(name, peer)).join('; ');
}

const asker: Role = {
  init(ctx): AskerState {
    ctx.after('ask', ctx.params.firstUs as number);
    return { peers: {} };
  },
  onTimer(ctx, state: AskerState, timer) {
    if (timer.name === 'ask') askAll(ctx, state);
    else giveUpOn(ctx, state, timer.data as NodeId);
  },
  onMessage(ctx, state: AskerState, message) {
    const before = state.peers[message.from] ?? silent;
    // A late answer to an earlier question shows that the peer was there then, and ends no wait.
    const { question, upUs } = heartbeatIn(message.body);
    if (question !== before.question) return;
    if (before.silentUs > 0) ctx.note(`${ctx.self} hears from ${message.from} again.`);
    const { deadSinceUs, ...known } = before;
    if (deadSinceUs !== undefined) welcomeBack(ctx, message.from, upUs >= ctx.monotonic() - deadSinceUs);
    state.peers[message.from] = { ...known, unanswered: 0, silentUs: 0 };
    ctx.cancel(`wait for ${message.from}`);
  },
  describe(state: AskerState) {
    return {
      words: saidOf(Object.entries(state.peers)) || 'about to ask',
      emphasis: 'filled',
      facts: Object.keys(state.peers).map((name) => ({
        name,
        value: `${state.peers[name]?.question ?? 0} asked`,
      })),
    };
  },
};

interface AnswererState {
  answered: number;
  /** Questions it is still working on. */
  open: number;
  /** Where it is watched: when it started, by its own clock. */
  startedUs?: number;
}

/** What an answer says: to which question and, where the asker gives verdicts, how long its sender has been running. */
const heartbeatIn = (body: Json): { readonly question: number; readonly upUs: number } =>
  typeof body === 'number'
    ? { question: body, upUs: 0 }
    : (body as { readonly question: number; readonly upUs: number });

const answerer: Role = {
  init: (ctx): AnswererState => ({
    ...{ answered: 0, open: 0 },
    ...(watches(ctx.params) ? { startedUs: ctx.monotonic() } : {}),
  }),
  onMessage(ctx, state: AnswererState, message) {
    state.open++;
    const workUs = ctx.params.workUs as number;
    if (workUs === 0) answer(ctx, state, message.from, message.body);
    else ctx.after(`answer ${message.body}`, workUs, { to: message.from, question: message.body });
  },
  onTimer(ctx, state: AnswererState, timer) {
    const { to, question } = timer.data as { to: NodeId; question: number };
    answer(ctx, state, to, question);
  },
  describe: (state: AnswererState) => ({
    words: state.open > 0 ? 'running, but busy' : 'running',
    facts: [{ name: 'answered', value: String(state.answered) }],
  }),
};

function answer(ctx: Context, state: AnswererState, to: NodeId, question: Json): void {
  state.open--;
  state.answered++;
  const { startedUs } = state;
  ctx.send(
    to,
    'answer',
    startedUs === undefined ? question : { question, upUs: ctx.monotonic() - startedUs },
  );
}

export const ask: ProtocolModule = {
  protocol: {
    name: 'ask',
    roles: { asker, answerer },
    assumes: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'rule', 'crash', 'restart'],
    params: { everyUs: 400_000, patienceUs: 300_000, firstUs: 100_000, workUs: 0, again: true, limit: 0 },
  },
  observers: { heard, verdicts: verdictsSoFar },
  tellers: { heardFrom, verdicts },
  token: ({ kind }) => (kind === 'question' ? 'are you there?' : 'yes, I’m here'),
  properties: {},
  leavesOut: [
    'Nothing follows from a verdict: no other node takes over the work.',
    'Suspicion does not grow by degrees, and nobody tells others who is silent.',
  ],
  choices: {},
  least: { everyUs: 10_000 },
};
