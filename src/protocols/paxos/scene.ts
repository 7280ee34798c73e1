/** The scene of Paxos: two proposers, the acceptors' promises and values, and what is really chosen. */

import { getMood } from '#/engine/contracts/mood';
import type {
  Mark,
  NodePlace,
  Point,
  Scene,
  SceneEvent,
  SceneRun,
  SceneTone,
  Token,
} from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { Entry, NodeView } from '#/engine/sim';
import { getAcceptedProposals } from './acceptor';
import type { ProposerState } from './proposer';
import { type ConsensusFacts, measureConsensus } from './spec';
import type { PaxosDisk, PaxosMessages } from './types';

/** A try shows this many ballots, and then fast-forwards to the one that succeeds. */
const WATCHED_BALLOTS = 4;

const skipsPrepare = ({ params }: SceneRun) => params.mutant === 'skips-prepare';

function drawAcceptor(run: SceneRun, acceptor: NodeView, chosen: readonly string[]): Mark[] {
  const { at, pick, mark, view, history } = run;
  const node = acceptor.id;
  const disk = getNodeDisk<PaxosDisk>(acceptor);
  const promised = getNodeState<Pick<PaxosDisk, 'promised'>>(acceptor)?.promised ?? disk.promised;
  const accepted = getAcceptedProposals(disk).at(-1);
  const write = getEffects(history, 'accepted').findLast((effect) => effect.node === node);
  const isLarge = getRoleNodes(view, 'acceptor').length <= 3;
  const [x, y] = [pick(16, 14), isLarge ? 18 : 11];
  const value: Token = accepted
    ? {
        text: `${accepted.value} #${accepted.n}`,
        tone: mark(write, chosen.includes(accepted.value) ? 'ok' : 'stored'),
        look: 'solid',
      }
    : { text: 'no value', look: 'ghost' };
  const promise = `${skipsPrepare(run) ? 'has seen' : 'promised'} #${promised}`;
  const noPromise = skipsPrepare(run) ? 'no ballot' : 'no promise';
  const size = isLarge && (value.text ?? '').length < 10 ? pick(19, 16) : 14;
  return [
    { type: 'text', node, at: at(node, pick(-64, -60), 0), text: run.getName(node), size: 18 },
    { type: 'token', node, at: at(node, x, 2 - y), ...value, size, height: isLarge ? 36 : 22 },
    {
      type: 'text',
      node,
      at: at(node, x, y + 4),
      size: pick(isLarge ? 16 : 14, 14),
      isLight: !promised,
      text: promised ? promise : noPromise,
    },
  ];
}

/** Returns what a proposer says about its ballot. */
export function describeBallot(
  run: SceneRun,
  state: ProposerState | null,
): readonly [string, SceneTone] | null {
  const { phase, proposal, ownValue } = state ?? {};
  if (phase === 'prepare') return ['Any value so far?', 'plain'];
  if (phase === 'refused') return ['I was rejected', 'plain'];
  if (phase !== 'accept' || !proposal) return null;
  if (proposal.value !== ownValue) return [`I adopt “${proposal.value}”`, 'stored'];
  return [skipsPrepare(run) ? `Just take “${ownValue}”` : `I propose “${ownValue}”`, 'stored'];
}

function drawProposer(run: SceneRun, proposer: NodeView, index: number): Mark[] {
  const { at, pick, mark, view, history } = run;
  const node = proposer.id;
  const state = getNodeState<ProposerState>(proposer);
  const request = history.requests.findLast((other) => other.node === node);
  const told = request?.outcome === 'ok' ? String(request.observation?.value) : null;
  const isOwn = told === request?.value;
  const answer = `“${told}” is chosen`;
  const [text, ownTone] = told === null ? (describeBallot(run, state) ?? []) : ([answer, 'ok'] as const);
  const tone = ownTone && mark(request, ownTone);
  const isCounting = state?.phase === 'prepare' || state?.phase === 'accept';
  const countLabel = state?.phase === 'prepare' ? 'promises' : 'accepted';
  const acceptors = getRoleNodes(view, 'acceptor');
  const step = Math.min(24, pick(96, 84) / acceptors.length);
  const name = run.getName(node);
  // Hearing that another value was chosen is no reason to cheer.
  const mood = getMood(told === null || isOwn ? request : undefined);
  const marks: (Mark | false)[] = [
    { type: 'person', node, at: at(node, pick(-23, -19), pick(-27, -23)), name, mood, size: pick(54, 44) },
    { type: 'text', node, at: at(node, pick(28, 24), pick(-14, -12)), text: name, size: pick(19, 16) },
    isCounting && {
      type: 'dots',
      node,
      size: step - 3,
      step: [step, 0],
      at: at(node, (step * (1 - acceptors.length)) / 2, pick(16, 13)),
      items: acceptors.map(({ id }) =>
        state.responders.includes(id) ? { tone: 'stored' } : { look: 'outline' },
      ),
      alt: `ballot ${state.ballot}: ${state.responders.length} of ${acceptors.length}`,
    },
    {
      type: 'text',
      node,
      at: at(node, 0, isCounting ? pick(39, 32) : 20),
      size: pick(16, 14),
      isLight: true,
      text: isCounting ? countLabel : 'proposer',
    },
    text !== undefined && {
      type: 'token',
      node,
      text,
      tone,
      size: pick(16, 15),
      tail: at(node),
      at: pick(at(node, 0, -104), [4, index === 0 ? 18 : 382]),
      align: pick('middle', 'start'),
    },
  ];
  return marks.filter((shown) => shown !== false);
}

/** Draws what a majority has accepted, which no node may know yet. */
function drawChosen({ pick, mark }: SceneRun, { chosen, acceptances }: ConsensusFacts): Mark[] {
  const [x, y] = pick<Point>([96, 340], [58, 210]);
  const text = chosen.join(', ');
  const value: Token = text
    ? { text, tone: mark(acceptances, 'ok'), look: 'solid' }
    : { text: 'nothing', look: 'ghost' };
  return [
    { type: 'text', at: [x, y - 26], text: 'chosen so far', size: pick(16, 14), isLight: true, alt: '' },
    {
      type: 'token',
      ...value,
      size: 16,
      at: [text.length > 9 ? 4 : x, y],
      align: text.length > 9 ? 'start' : 'middle',
      alt: `chosen so far: ${value.text}`,
    },
  ];
}

function describeEvent({ trigger, entries, getName }: SceneEvent): string | null {
  if (trigger.type === 'restarted') return 'It restarts with only what is on its disk.';
  if (trigger.type !== 'delivered') return null;
  const name = getName(trigger.to);
  const completion = entries.find((entry) => entry.type === 'completed');
  if (completion) return `${name} hears that a majority has accepted.`;
  const sent = entries.find((entry) => entry.type === 'sent');
  if (!sent) return trigger.kind === 'prepare' ? `${name} has already promised this ballot.` : null;
  const { kind, body } = asMessage<PaxosMessages>(sent);
  switch (kind) {
    case 'prepare':
      return null;
    case 'promise':
      return `${name} promises to reject ballots below #${body.n}, and reports ${body.last ? `“${body.last.value}”` : 'no value'}.`;
    case 'accept':
      return `${name} proposes “${body.value}”.`;
    case 'accepted':
      return `${name} accepts ballot #${body.n}.`;
    case 'rejection':
      return `${name} rejects ballot #${body.n}: it has promised #${body.promised}.`;
  }
}

function omitRepetition(trace: readonly Entry[]): readonly Entry[] {
  const ballots = trace.filter((entry) => entry.type === 'persisted' && entry.key === 'ballot');
  const from = ballots[WATCHED_BALLOTS]?.id ?? Infinity;
  const end = trace.findLast((entry) => entry.type === 'completed' && entry.outcome === 'ok');
  const last = ballots.findLast(({ id, node }) => end && node === end.node && id < end.id);
  return trace.filter(({ id }) => id < from || (last && end && last.id <= id && id <= end.id));
}

/** Creates the scene of a cluster. */
export const createPaxosScene = (
  acceptorCount: number,
  [first, second]: readonly [string, string],
): Scene => ({
  place(pick) {
    const size = pick<Point>([132, 132], [108, 108]);
    const width = pick(172, 156);
    const pitch = pick(380, 400) / acceptorCount;
    const acceptors = Array.from({ length: acceptorCount }, (_, i): [string, NodePlace] => [
      `S${i + 1}`,
      {
        at: [pick(380, 358 - width / 2), pitch * (i + 0.5)],
        shape: 'box',
        size: [width, Math.min(92, pitch - 5)],
      },
    ]);
    return {
      [first]: { at: pick([96, 190], [58, 104]), shape: 'circle', size },
      [second]: { at: pick([664, 190], [58, 296]), shape: 'circle', size },
      ...Object.fromEntries(acceptors),
    };
  },

  draw(run) {
    const facts = measureConsensus(run.history);
    return [
      ...getRoleNodes(run.view, 'acceptor').flatMap((node) => drawAcceptor(run, node, facts.chosen)),
      ...getRoleNodes(run.view, 'proposer').flatMap((node, i) => drawProposer(run, node, i)),
      ...drawChosen(run, facts),
    ];
  },

  drawMessage(message): Token {
    const { kind, body } = asMessage<PaxosMessages>(message);
    const size = 14;
    switch (kind) {
      case 'prepare':
        return { text: `prepare #${body.n}`, size };
      case 'promise':
        return body.last
          ? { text: `promise: ${body.last.value}`, size, tone: 'stored', look: 'solid' }
          : { text: kind, size, tone: 'stored' };
      case 'accept':
        return { text: `accept ${body.value}`, size, tone: 'stored', look: 'solid' };
      case 'accepted':
        return { text: kind, size, tone: 'stored' };
      case 'rejection':
        return { text: 'rejected', size, tone: 'waiting', look: 'solid' };
    }
  },

  describeEvent,

  omitRepetition,
});
