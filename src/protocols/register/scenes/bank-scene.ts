/** The scene of a shared account: the banknotes in each replica's copy, and the cash in each client's hands. */

import type { Mark, Mood, NodePlace, Point, Scene, SceneRun, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { NodeView, RequestRecord } from '#/engine/sim';
import { getDebit, getDecisions, getHomeReplica, isPayout, sumDebits } from '../bank-facts';
import { createCell, getLatestVersion } from '../cell';
import { formatCell } from '../describe';
import { getClient } from '../replica-context';
import { getCells } from '../stored-cells';
import type { RegisterMessages, ReplicaState } from '../types';
import type { Phrase } from './calls';
import { describeBankEvent } from './describe-bank-event';

const BANKNOTE = 20;

const getVersion = (node: NodeView, initial: number) =>
  getLatestVersion(getCells(node)[''] ?? createCell(initial));
const getRequests = ({ history }: SceneRun, client: string) =>
  history.requests.filter(({ node }) => node === client);
/** 1 for a node in the left half of the stage, and −1 in the right half. */
const getInwardSign = ({ at }: SceneRun, node: string) => (at(node)[0] < at('C')[0] ? 1 : -1);

/** Says how a request went, if it brought no cash. */
function describeRequest({ id, outcome, observation }: RequestRecord): Phrase {
  if (id === null) return ['not sent', 'plain'];
  if (outcome === 'open') return ['waiting', 'waiting'];
  if (outcome === 'ok' && typeof observation?.value === 'number')
    return [`saw $${observation.value}`, 'plain'];
  if (outcome === 'ok') return [observation?.value === false ? 'declined' : 'answered', 'plain'];
  return [observation?.as === 'error' ? 'error' : 'no answer', 'waiting'];
}

function getMoodWithoutCash(request: RequestRecord | undefined): Mood {
  if (!request || request.id === null || request.outcome === 'ok') return 'calm';
  return request.observation?.as === 'error' ? 'annoyed' : 'waiting';
}

function drawClient(run: SceneRun, { id: node }: NodeView): Mark[] {
  const { at, pick, mark, getName } = run;
  const requests = getRequests(run, node);
  const payouts = requests.filter(isPayout);
  const cash = sumDebits(payouts);
  const request = requests.at(-1);
  // Cash says how a withdrawal went, but nothing about a later read.
  const isToldByCash = cash > 0 && request?.f !== 'read';
  const [text, ownTone]: Phrase = request && !isToldByCash ? describeRequest(request) : ['', 'ok'];
  const mood = isToldByCash ? 'pleased' : getMoodWithoutCash(request);
  // The first payout was right, so only a later one is red.
  const first = run.history.requests
    .filter(isPayout)
    .toSorted((a, b) => Number(a.endedAt) - Number(b.endedAt))[0];
  const harmed = run.history.requests.filter((other) => mark(other, false));
  const tone = mark(
    requests.filter((own) => own !== first || harmed.length === 1),
    ownTone,
  );
  const dx = 76 * getInwardSign(run, node);
  const marks: Mark[] = [
    { type: 'text', node, at: at(node, 0, pick(-55, -42)), text: getName(node), size: pick(19, 16) },
    { type: 'person', node, at: at(node), name: getName(node), mood, size: pick(80, 58) },
    {
      type: 'token',
      node,
      at: pick(at(node, 0, 72), at(node, dx, -18)),
      text: `$${cash}`,
      look: cash > 0 ? 'banknote' : 'ghost',
      width: pick(76, 62),
      height: pick(40, 32),
      size: pick(23, 19),
      tone: cash > 0 ? tone : 'plain',
    },
  ];
  if (text !== '')
    marks.push({
      type: 'text',
      node,
      at: pick(at(node, 0, 110), at(node, dx, 14)),
      text,
      size: pick(18, 16),
      tone,
    });
  return marks;
}

/** Says what a replica's copy had when it last paid without asking the others. */
function drawPayout(run: SceneRun, node: string, initial: number): Mark[] {
  const { at, pick, history, params } = run;
  const approvals = getDecisions(history, initial).filter(({ isApproved }) => isApproved);
  const approval = approvals.findLast(({ replica }) => replica === node);
  if (!approval || params.policy !== 'available') return [];
  const tone = approval === approvals[0] ? 'stored' : run.mark(approval.request, 'stored' as const);
  return [`had $${approval.balance}`, `paid $${getDebit(approval.request)}`].map((text, line) => ({
    type: 'text',
    node,
    at: at(node, -6 * getInwardSign(run, node), pick(86 + 23 * line, 68 + 19 * line)),
    text,
    size: pick(19, 15),
    tone,
  }));
}

/** Returns what a replica waits for, or else why it answered its client as it did. */
function getSpeech(run: SceneRun, node: NodeView, initial: number): Phrase | null {
  const { view, history, params, getName } = run;
  const state = getNodeState<ReplicaState>(node);
  if (!state || node.status !== 'running') return null;
  const leader = getName(getRoleNodes(view, 'replica')[0]?.id ?? '');
  if (Object.keys(state.rounds).length > 0) return ['I need 2 of 3', 'waiting'];
  if (Object.keys(state.forwarded).length > 0) return [`Waiting for ${leader}`, 'waiting'];

  const request = history.requests.findLast((other) => getHomeReplica(run, other.node) === node.id);
  if (!request) return null;
  const reply = view.messages
    .filter(({ to }) => to === request.node)
    .map((message) => asMessage<RegisterMessages>(message))
    .find(({ body }) => 'call' in body && body.call === request.id);
  const result = request.observation?.value ?? (reply?.kind === 'rejection' ? reply.body.reason : null);
  const decision = getDecisions(history, initial).at(-1);
  const hasMajorityReturned =
    decision && decision.at > (request.endedAt ?? run.now) && decision.request.outcome === 'ok';
  if (result === 'unavailable' && !hasMajorityReturned) return ['No majority', 'waiting'];
  if (result === 'the leader does not answer') return [`No reply from ${leader}`, 'waiting'];

  // Only the latest decision speaks, so that there is one place to look.
  if (decision?.request !== request) return null;
  if (params.policy === 'majority')
    return reply || request.outcome === 'ok' ? ['2 of 3 agreed', 'plain'] : null;
  const isDrawnAsPayout = decision.isApproved && params.policy === 'available';
  return decision.replica === node.id && !isDrawnAsPayout
    ? [`My copy said $${decision.balance}`, run.mark(request, 'plain')]
    : null;
}

function drawReplica(run: SceneRun, replica: NodeView, initial: number): Mark[] {
  const { at, pick, view, getName } = run;
  const node = replica.id;
  const { value, versionNumber } = getVersion(replica, initial);
  const isStale = getRoleNodes(view, 'replica').some(
    (other) => getVersion(other, initial).versionNumber > versionNumber,
  );
  const tone = isStale ? 'waiting' : 'stored';
  // A tag such as "crashed" covers the lid, so the name moves down.
  const hasTag = replica.status !== 'running' || run.history.outages.some((outage) => outage.node === node);
  const nameAt = hasTag ? pick(at(node, -41, -22), at(node, -30, -14)) : at(node, 0, pick(-49, -35));
  const marks: Mark[] = [
    { type: 'body', node, tone },
    { type: 'text', node, at: nameAt, text: getName(node), size: pick(18, 16) },
    {
      type: 'glyph',
      node,
      at: at(node, 0, -1),
      glyph: 'banknote',
      size: pick(56, 38),
      count: Math.ceil(Number(value) / BANKNOTE),
    },
    {
      type: 'text',
      node,
      at: at(node, 0, pick(43, 31)),
      text: `$${value}`,
      alt: `balance $${value}${isStale ? ', out of date' : ''}`,
      size: pick(24, 19),
      tone,
    },
  ];
  if (run.params.policy !== 'available' && getRoleNodes(view, 'replica')[0] === replica) {
    const place = pick(at(node, -52, -62), at(node, -28, -49));
    marks.push({ type: 'glyph', node, at: place, glyph: 'crown', size: pick(38, 28), alt: 'leader' });
  }
  marks.push(...drawPayout(run, node, initial));
  const speech = getSpeech(run, replica, initial);
  if (!speech) return marks;
  const sign = getInwardSign(run, node);
  return [
    ...marks,
    {
      type: 'token',
      node,
      at: pick(at(node, 0, -100), at(node, 20 * sign, -69)),
      align: pick('middle', sign > 0 ? 'start' : 'end'),
      tail: at(node),
      text: speech[0],
      tone: speech[1],
      size: pick(17, 14),
    },
  ];
}

/** Expects the replicas A, B and C, with Alice at A and Bob at B. */
export const createBankScene = (initial: number): Scene => ({
  place(pick) {
    const person = (at: Point): NodePlace => ({ at, shape: 'none', size: pick([64, 64], [50, 50]) });
    const replica = (at: Point): NodePlace => ({ at, shape: 'database', size: pick([108, 124], [80, 92]) });
    return {
      alice: person(pick([48, 120], [44, 54])),
      A: replica(pick([238, 120], [44, 207])),
      C: replica(pick([380, 308], [180, 353])),
      B: replica(pick([522, 120], [316, 207])),
      bob: person(pick([712, 120], [316, 54])),
    };
  },

  draw: (run) =>
    run.view.nodes.flatMap((node) =>
      node.role === 'client' ? drawClient(run, node) : drawReplica(run, node, initial),
    ),

  drawMessage(message): Token | null {
    const { kind, body } = asMessage<RegisterMessages>(message);
    if (kind === 'replicated') return null;
    if (kind === 'replicate' || kind === 'store')
      return { text: `$${formatCell(body.cell)}`, tone: 'stored', look: 'solid', size: 19 };
    if (kind === 'value') return { text: `$${formatCell(body.cell)}`, tone: 'stored' };
    if (kind === 'stored') return { text: 'stored', tone: 'stored' };
    if (kind === 'rejection') return { text: 'error', tone: 'waiting', size: 17 };
    if (kind !== 'answer')
      return 'f' in body && body.f === 'cas'
        ? { text: `$${getDebit(body)}?`, size: 17 }
        : { text: 'balance?' };
    if (body.value === false) return { text: 'no', size: 17 };
    if (body.value !== true) return { text: `$${body.value}`, tone: 'stored' };
    return message.to === getClient(body.call)
      ? { glyph: 'banknote', size: 64 }
      : { text: 'yes', tone: 'ok' };
  },

  describeEvent: (event) => describeBankEvent(event, initial),
});
