/** The lesson's scene: Ann and Bob on either side of three acceptors, and the name that is really chosen. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { getAcceptedProposals } from './acceptor';
import type { ProposerState } from './proposer';
import { createPaxosScene, describeBallot } from './scene';
import { type ConsensusFacts, measureConsensus } from './spec';
import type { PaxosDisk, PaxosMessages, Proposal } from './types';

const makesPromises = ({ mutant, guard }: SceneRun['params']) =>
  guard === 'promise' && mutant !== 'promises-nothing' && mutant !== 'skips-prepare';

/** The quotes keep the value from being read as the ballot's sender. */
const formatProposal = ({ n, value }: Proposal) => `#${n} “${value}”`;

/** Returns the ballot that an acceptor promised before it accepted a lower one, if a restart made it do so. */
function findForgottenPromise({ params, getRecentEntries }: SceneRun, node: string): number | null {
  if (params.mutant !== 'forgets-its-promise') return null;
  let promised = 0;
  for (const entry of getRecentEntries(Infinity)) {
    if (entry.type !== 'sent' || entry.from !== node) continue;
    const { kind, body } = asMessage<PaxosMessages>(entry);
    if (kind === 'accepted' && body.n < promised) return promised;
    promised = Math.max(promised, body.n);
  }
  return null;
}

/** Says what an acceptor's latest answer binds it to. */
function describeGuard({ params }: SceneRun, promised: number, acceptedBallot: number): string {
  if (makesPromises(params)) return promised ? `promised #${promised}` : 'no promise';
  if (params.guard === 'lock') return promised > acceptedBallot ? `locked by #${promised}` : 'not locked';
  return 'acceptor';
}

function drawAcceptor(run: SceneRun, acceptor: NodeView, { chosen, acceptances }: ConsensusFacts): Mark[] {
  const { at, mark } = run;
  const node = acceptor.id;
  const disk = getNodeDisk<PaxosDisk>(acceptor);
  const promised = getNodeState<Pick<PaxosDisk, 'promised'>>(acceptor)?.promised ?? disk.promised ?? 0;
  const accepted = getAcceptedProposals(disk).at(-1);
  const write = acceptances.findLast((effect) => effect.node === node);
  const forgotten = findForgottenPromise(run, node);
  const value: Token = accepted
    ? {
        text: formatProposal(accepted),
        tone: mark(write, chosen.includes(accepted.value) ? 'ok' : 'stored'),
        look: 'solid',
      }
    : { text: 'no value', look: 'ghost' };
  return [
    { type: 'text', node, at: at(node, -43, -10), text: run.getName(node) },
    { type: 'token', node, at: at(node, 13, -10), ...value, size: 15, width: 82, height: 28 },
    {
      type: 'text',
      node,
      at: at(node, 0, 19),
      ...(forgotten
        ? { text: `forgot #${forgotten}`, tone: mark(acceptances, 'waiting') }
        : { text: describeGuard(run, promised, accepted?.n ?? 0), isLight: true }),
    },
  ];
}

function drawProposer(run: SceneRun, proposer: NodeView): Mark[] {
  const { at, mark, view, history } = run;
  const node = proposer.id;
  const name = run.getName(node);
  const state = getNodeState<ProposerState>(proposer);
  const request = history.requests.findLast((other) => other.node === node);
  const owner = request?.outcome === 'ok' ? String(request.observation?.value) : null;
  const isOwner = owner === request?.value;
  const [text, tone] =
    owner === null
      ? (describeBallot(run, state) ?? [])
      : ([`The seat is ${isOwner ? 'mine' : `${owner}’s`}`, mark(request, 'ok')] as const);
  const isLeft = node === 'ann';
  const marks: (Mark | false)[] = [
    {
      type: 'person',
      node,
      at: at(node),
      name,
      mood: tone === 'wrong' ? 'upset' : getMood(owner === null || isOwner ? request : undefined),
      size: 60,
    },
    { type: 'text', node, at: at(node, 0, -46), text: name },
    (state?.phase === 'prepare' || state?.phase === 'accept') && {
      type: 'dots',
      node,
      size: 15,
      step: [18, 0],
      at: at(node, -18, 46),
      items: getRoleNodes(view, 'acceptor').map(({ id }) =>
        state.responders.includes(id) ? { tone: 'stored' } : { look: 'outline' },
      ),
      alt: `ballot ${state.ballot}: ${state.responders.length} of 3 replies`,
    },
    // The customer keeps the seat if the server crashes, so it doesn't fade.
    isOwner && { type: 'glyph', at: at(node, 0, 54), glyph: 'seat', size: 44 },
    text !== undefined && {
      type: 'token',
      node,
      text,
      tone,
      size: 15,
      tail: at(node),
      at: at(node, isLeft ? -30 : 30, -122),
      align: isLeft ? 'start' : 'end',
    },
  ];
  return marks.filter((shown) => shown !== false);
}

/** Draws what a majority has accepted, which no node may know yet. */
function drawChosen({ mark }: SceneRun, { chosen, acceptances }: ConsensusFacts): Mark {
  const names = chosen.join(', ') || 'nothing';
  return {
    type: 'text',
    at: [6, 280],
    align: 'start',
    text: `Chosen: ${names}`,
    alt: `chosen so far: ${names}`,
    ...(chosen.length > 0 ? { tone: mark(acceptances, 'ok') } : { isLight: true }),
  };
}

const PERSON_BODY = { shape: 'none', size: [52, 52] } as const;
const ACCEPTOR_BODY = { shape: 'box', size: [120, 66] } as const;
const clusterScene = createPaxosScene(3, ['ann', 'bob']);

export const seatScene: Scene = {
  ...clusterScene,
  size: [490, 300],
  maxBend: 10,
  place: () => ({
    ann: { at: [34, 150], ...PERSON_BODY },
    S1: { at: [245, 36], ...ACCEPTOR_BODY },
    S2: { at: [245, 150], ...ACCEPTOR_BODY },
    S3: { at: [245, 264], ...ACCEPTOR_BODY },
    bob: { at: [456, 150], ...PERSON_BODY },
  }),

  draw(run) {
    const facts = measureConsensus(run.history);
    return [
      ...getRoleNodes(run.view, 'acceptor').flatMap((node) => drawAcceptor(run, node, facts)),
      ...getRoleNodes(run.view, 'proposer').flatMap((node) => drawProposer(run, node)),
      drawChosen(run, facts),
    ];
  },

  drawMessage(message, run) {
    const token = clusterScene.drawMessage(message, run);
    const { kind, body } = asMessage<PaxosMessages>(message);
    if (kind === 'prepare') return { ...token, text: kind };
    if (kind === 'accept') return { ...token, text: formatProposal(body) };
    return kind === 'promise' ? { ...token, text: body.last ? `has ${body.last.value}` : 'no value' } : token;
  },
};
