/** The lesson's scene: Ann and Bob on either side of three acceptors, each with its copy of the seat and who sits in it. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { getAcceptedProposals } from './acceptor';
import type { ProposerState } from './proposer';
import { createPaxosScene, describeBallot } from './scene';
import { type ConsensusFacts, measureConsensus } from './spec';
import type { PaxosDisk, PaxosMessages, Proposal } from './types';

const makesPromises = ({ mutant, guard }: SceneRun['params']) =>
  guard === 'promise' && mutant !== 'promises-nothing' && mutant !== 'skips-prepare';

/** The quotes keep the value from being read as the ballot's sender. */
export const formatProposal = ({ n, value }: Proposal) => `#${n} “${value}”`;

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
function describeGuard({ params }: SceneRun, promised: number, acceptedBallot: number): string | null {
  if (makesPromises(params)) return promised ? `promised #${promised}` : null;
  return params.guard === 'lock' && promised > acceptedBallot ? `locked by #${promised}` : null;
}

function drawAcceptor(run: SceneRun, acceptor: NodeView, { acceptances }: ConsensusFacts): Mark[] {
  const { at, mark } = run;
  const node = acceptor.id;
  const disk = getNodeDisk<PaxosDisk>(acceptor);
  const promised = getNodeState<Pick<PaxosDisk, 'promised'>>(acceptor)?.promised ?? disk.promised ?? 0;
  const accepted = getAcceptedProposals(disk).at(-1);
  const replaced = getAcceptedProposals(disk).findLast(({ value }) => value !== accepted?.value);
  const forgotten = findForgottenPromise(run, node);
  const guard = describeGuard(run, promised, accepted?.n ?? 0);
  const text = { type: 'text', node, size: 15 } as const;
  const lines = [
    accepted
      ? { text: formatProposal(accepted), tone: 'stored' as const }
      : { text: 'no value', isLight: true },
    replaced && {
      text: `had ${replaced.value}`,
      alt: `had ${formatProposal(replaced)}`,
      tone: mark(acceptances, 'plain' as const),
    },
    forgotten
      ? { text: `forgot #${forgotten}`, tone: mark(acceptances, 'fault' as const) }
      : guard && { text: guard, isLight: true },
  ].filter((line) => !!line);
  return [
    { type: 'body', node, tone: 'stored' },
    { ...text, at: at(node, -49, -19), text: run.getName(node) },
    { type: 'glyph', node, at: at(node, -49, 10), glyph: 'seat', size: 36 },
    ...(accepted
      ? [
          {
            type: 'person',
            node,
            at: at(node, -49, 4),
            name: accepted.value,
            mood: 'calm',
            size: 30,
          } as const,
        ]
      : []),
    ...lines.map(
      (line, i): Mark => ({ ...text, at: at(node, 19, 17 * (i - (lines.length - 1) / 2)), ...line }),
    ),
  ];
}

/** Returns what a proposer says until it has an answer. It calls the seat free if no promise had a value, which may be stale. */
function describeAttempt(
  run: SceneRun,
  node: string,
  state: ProposerState | null,
  chosen: readonly string[],
): Token | null {
  if (state?.phase === 'prepare') return { text: 'Is it free?', tone: 'plain' };
  const reports = run.getRecentEntries(Infinity).flatMap((entry) => {
    if (entry.type !== 'delivered' || entry.to !== node) return [];
    const { kind, body } = asMessage<PaxosMessages>(entry);
    return kind === 'promise' && body.n === state?.ballot ? [body.last] : [];
  });
  if (state?.phase === 'accept' && reports.length > 0 && !reports.some(Boolean))
    return {
      text: 'It’s free',
      tone: chosen.some((name) => name !== state.ownValue) ? 'waiting' : 'stored',
    };
  const [text, tone] = describeBallot(run, state) ?? [];
  return text ? { text, tone } : null;
}

function drawProposer(run: SceneRun, proposer: NodeView, { chosen, acceptances }: ConsensusFacts): Mark[] {
  const { at, mark, history } = run;
  const node = proposer.id;
  const name = run.getName(node);
  const state = getNodeState<ProposerState>(proposer);
  const request = history.requests.findLast((other) => other.node === node);
  const owner = request?.outcome === 'ok' ? String(request.observation?.value) : null;
  const isOwner = owner === request?.value;
  const answer: Token = { text: isOwner ? 'My seat' : `${owner}’s seat`, tone: 'ok' };
  const speech = owner === null ? describeAttempt(run, node, state, chosen) : answer;
  const tone = mark(request, speech?.tone);
  const replies = state?.phase === 'prepare' || state?.phase === 'accept' ? state.responders.length : 0;
  const isChosen = chosen.includes(name);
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
    { type: 'text', node, at: at(node, 0, 46), text: name },
    // A majority has accepted this name, which no node may know yet.
    {
      type: 'text',
      at: at(node, 0, replies > 0 ? 82 : 64),
      text: isChosen ? 'chosen' : '',
      alt: `${name} is ${isChosen ? '' : 'not '}chosen`,
      size: 15,
      tone: isChosen ? mark(acceptances, 'ok') : undefined,
    },
    replies > 0 && {
      type: 'text',
      node,
      at: at(node, 0, 64),
      text: formatCount(replies, 'reply', 'replies'),
      size: 15,
      isLight: true,
      alt: `ballot ${state?.ballot}: ${replies} of 3 replies`,
    },
    // The customer keeps the ticket if the server crashes, so it doesn't fade.
    isOwner && { type: 'glyph', at: at(node, 0, 24), glyph: 'ticket', size: 34 },
    speech !== null && {
      type: 'token',
      node,
      text: speech.text,
      tone,
      size: 15,
      tail: at(node),
      at: [at(node, isLeft ? -30 : 30)[0], at(node)[1] / 2 - 6],
      align: isLeft ? 'start' : 'end',
    },
  ];
  return marks.filter((shown) => shown !== false);
}

const PERSON_BODY = { shape: 'none', size: [58, 58] } as const;
const ACCEPTOR_BODY = { shape: 'box', size: [142, 60] } as const;
const clusterScene = createPaxosScene(3, ['ann', 'bob']);

/** @param height In stage units. Messages that wait for a tap need about 350. */
export const createSeatScene = (height: number): Scene => ({
  ...clusterScene,
  size: [428, height],
  maxBend: 4,
  place: () => ({
    ann: { at: [31, height / 2], ...PERSON_BODY },
    S1: { at: [214, 31], ...ACCEPTOR_BODY },
    S2: { at: [214, height / 2], ...ACCEPTOR_BODY },
    S3: { at: [214, height - 31], ...ACCEPTOR_BODY },
    bob: { at: [397, height / 2], ...PERSON_BODY },
  }),

  draw(run) {
    const facts = measureConsensus(run.history);
    return [
      ...getRoleNodes(run.view, 'acceptor').flatMap((node) => drawAcceptor(run, node, facts)),
      ...getRoleNodes(run.view, 'proposer').flatMap((node) => drawProposer(run, node, facts)),
    ];
  },

  drawMessage(message): Token {
    const { kind, body } = asMessage<PaxosMessages>(message);
    const size = 15;
    switch (kind) {
      case 'prepare':
        return { text: kind, size };
      case 'accepted':
        return { glyph: 'tick', tone: 'ok', size: 22 };
      case 'promise':
        return body.last
          ? { text: `has ${body.last.value}`, size, tone: 'stored' }
          : { text: 'no value', glyph: 'seat', size };
      case 'accept':
        return { text: formatProposal(body), size, tone: 'stored', look: 'solid' };
      case 'rejection':
        return { text: 'rejected', glyph: 'no-entry', size, tone: 'plain' };
    }
  },
});
