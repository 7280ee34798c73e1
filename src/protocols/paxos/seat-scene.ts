/** The lesson's scene: Ann and Bob on either side of three acceptors, and the name that is really chosen. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { getAcceptedProposals } from './acceptor';
import type { ProposerState } from './proposer';
import { createPaxosScene, describeBallot } from './scene';
import { type ConsensusFacts, measureConsensus } from './spec';
import type { PaxosDisk, PaxosMessages, Proposal } from './types';

const makesPromises = ({ mutant, guard }: SceneRun['params']) =>
  guard === 'promise' && mutant !== 'promises-nothing' && mutant !== 'skips-prepare';

/** A name has the colour of its owner's shirt, whoever sends or stores it. */
const getNameTone = (name: string): SceneTone => (name === 'Ann' ? 'ok' : 'waiting');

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

function drawAcceptor(run: SceneRun, acceptor: NodeView, { acceptances }: ConsensusFacts): Mark[] {
  const { at, mark } = run;
  const node = acceptor.id;
  const disk = getNodeDisk<PaxosDisk>(acceptor);
  const promised = getNodeState<Pick<PaxosDisk, 'promised'>>(acceptor)?.promised ?? disk.promised ?? 0;
  const accepted = getAcceptedProposals(disk).at(-1);
  const replaced = getAcceptedProposals(disk).findLast(({ value }) => value !== accepted?.value);
  const forgotten = findForgottenPromise(run, node);
  const value: Token = accepted
    ? { text: formatProposal(accepted), tone: getNameTone(accepted.value), look: 'solid' }
    : { text: 'no value', look: 'ghost' };
  const notes = [
    ...(replaced ? [{ text: `had ${formatProposal(replaced)}`, tone: getNameTone(replaced.value) }] : []),
    forgotten
      ? { text: `forgot #${forgotten}`, tone: mark(acceptances, 'plain' as const) }
      : { text: describeGuard(run, promised, accepted?.n ?? 0), isLight: true },
  ];
  return [
    { type: 'text', node, at: at(node, -42, -18), text: run.getName(node) },
    { type: 'token', node, at: at(node, 12, -18), ...value, size: 15, width: 80, height: 22 },
    ...notes.map(
      (note, i): Mark => ({
        type: 'text',
        node,
        at: at(node, 0, replaced ? 3 + 17 * i : 13),
        size: 15,
        ...note,
      }),
    ),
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
  const answer = `The seat is ${isOwner ? 'mine' : `${owner}’s`}`;
  const text = owner === null ? describeBallot(run, state)?.[0] : answer;
  const proposed = state?.phase === 'accept' && state.proposal ? getNameTone(state.proposal.value) : 'plain';
  const tone = mark(request, owner === null ? proposed : getNameTone(owner));
  const isWaiting = state?.phase === 'prepare' || state?.phase === 'accept';
  const isLeft = node === 'ann';
  const marks: (Mark | false)[] = [
    {
      type: 'person',
      node,
      at: at(node),
      name,
      mood: tone === 'wrong' ? 'upset' : getMood(owner === null || isOwner ? request : undefined),
      size: 54,
    },
    { type: 'text', node, at: at(node, 0, 39), text: name, tone: getNameTone(name) },
    isWaiting && {
      type: 'text',
      node,
      at: at(node, 0, 77),
      text: 'replies',
      size: 14,
      isLight: true,
      alt: '',
    },
    isWaiting && {
      type: 'dots',
      node,
      size: 15,
      step: [18, 0],
      at: at(node, -18, 59),
      items: getRoleNodes(view, 'acceptor').map(({ id }) =>
        state.responders.includes(id) ? { tone: proposed } : { look: 'outline' },
      ),
      alt: `ballot ${state.ballot}: ${state.responders.length} of 3 replies`,
    },
    // The customer keeps the seat if the server crashes, so it doesn't fade.
    isOwner && { type: 'glyph', at: at(node, 0, 72), glyph: 'seat', size: 44 },
    text !== undefined && {
      type: 'token',
      node,
      text,
      tone,
      size: 15,
      tail: at(node),
      at: [at(node, isLeft ? -32 : 32)[0], Math.max(17, at(node)[1] - 135)],
      align: isLeft ? 'start' : 'end',
    },
  ];
  return marks.filter((shown) => shown !== false);
}

/** Draws what a majority has accepted, which no node may know yet. */
function drawChosen({ at, mark }: SceneRun, { chosen, acceptances }: ConsensusFacts): Mark {
  const names = chosen.join(', ') || 'nothing';
  return {
    type: 'text',
    at: [4, at('S3')[1] + 22],
    align: 'start',
    text: `Chosen: ${names}`,
    alt: `chosen so far: ${names}`,
    ...(chosen[0] ? { tone: mark(acceptances, getNameTone(chosen[0])) } : { isLight: true }),
  };
}

const PERSON_BODY = { shape: 'none', size: [66, 66] } as const;
const ACCEPTOR_BODY = { shape: 'box', size: [116, 66] } as const;
const clusterScene = createPaxosScene(3, ['ann', 'bob']);

/** @param height In stage units. Messages that wait for a tap need about 380. */
export const createSeatScene = (height: number): Scene => ({
  ...clusterScene,
  size: [428, height],
  maxBend: 4,
  place: () => ({
    ann: { at: [34, height / 2], ...PERSON_BODY },
    S1: { at: [214, 34], ...ACCEPTOR_BODY },
    S2: { at: [214, height / 2], ...ACCEPTOR_BODY },
    S3: { at: [214, height - 34], ...ACCEPTOR_BODY },
    bob: { at: [394, height / 2], ...PERSON_BODY },
  }),

  draw(run) {
    const facts = measureConsensus(run.history);
    return [
      ...getRoleNodes(run.view, 'acceptor').flatMap((node) => drawAcceptor(run, node, facts)),
      ...getRoleNodes(run.view, 'proposer').flatMap((node) => drawProposer(run, node)),
      drawChosen(run, facts),
    ];
  },

  drawMessage(message): Token {
    const { kind, body } = asMessage<PaxosMessages>(message);
    const size = 15;
    switch (kind) {
      case 'prepare':
      case 'accepted':
        return { text: kind, size };
      case 'promise':
        return body.last
          ? { text: `has ${body.last.value}`, size, tone: getNameTone(body.last.value) }
          : { text: 'no value', size };
      case 'accept':
        return { text: formatProposal(body), size, tone: getNameTone(body.value), look: 'solid' };
      case 'rejection':
        return { text: 'rejected', size, tone: 'plain', look: 'solid' };
    }
  },
});
