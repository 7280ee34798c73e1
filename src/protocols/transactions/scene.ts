/** The scene of two transactions: what each client has read, and the database's rows, locks and commits. */

import { getMessageText } from '#/engine/contracts/labels';
import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneEvent, SceneRun, SceneTone, Token } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import { getEffects, isErased } from '#/engine/contracts/spec';
import type { NodeView, RequestRecord } from '#/engine/sim';
import type { Attempt, ClientState } from './client';
import type { DatabaseState } from './database';
import { FAILURES, formatRows, transactionLabels } from './labels';
import { COUNTER, type Commit, readRow, type TransactionDisk, type TransactionMessages } from './types';

const CLIENTS = ['ann', 'ben'];
const SHOWN_COMMITS = 3;

const isSelling = ({ params }: SceneRun) => params.job === 'sell';
const getDatabase = ({ view }: SceneRun) => getRoleNodes(view, 'database')[0];
const getRows = (run: SceneRun) => getNodeDisk<TransactionDisk>(getDatabase(run)).commits ?? [];
const getCommits = ({ history }: SceneRun) => getEffects<Commit>(history, 'commits');

function describeAttempt(attempt: Attempt, request: RequestRecord | undefined): readonly [string, SceneTone] {
  const { design, read, failure, result, awaited } = attempt;
  if (failure)
    return [failure.reason === 'timeout' ? 'No answer' : `Error: ${FAILURES[failure.reason]}`, 'failed'];
  if (request?.outcome === 'ok')
    return [{ sold: 'Sold', 'signed off': 'Off duty', stays: 'I stay' }[result], 'plain'];
  if (read === null) return [design.job === 'sell' ? 'How many sold?' : 'Who is on duty?', 'plain'];
  if (design.fix === 'atomic') {
    if (awaited === 'commit') return ['Commit', 'stored'];
    return [design.job === 'sell' ? 'Just add 1' : 'Go, unless last', 'stored'];
  }
  if (design.job === 'sell') return [`I read ${read}, so write ${read + 1}`, 'stored'];
  return [`${read} on duty, so I ${result === 'stays' ? 'stay' : 'go'}`, 'stored'];
}

function drawClient(run: SceneRun, client: NodeView, index: number): Mark[] {
  const { at, history } = run;
  const node = client.id;
  const attempt = getNodeState<ClientState>(client)?.attempt;
  const request = history.requests.findLast((other) => other.node === node);
  const [text, tone] = attempt ? describeAttempt(attempt, request) : [];
  const name = run.getName(node) + (attempt && attempt.number > 1 ? `, try ${attempt.number}` : '');
  const align = index === 0 ? 'start' : 'end';
  const inward = index === 0 ? 1 : -1;
  const commits = getCommits(run).filter(({ value }) => value.client === node);
  const sold = new Set(commits.map(({ value }) => value.call)).size;
  const marks: (Mark | false)[] = [
    {
      type: 'person',
      node,
      at: at(node),
      name: run.getName(node),
      mood: getMood(request),
      size: 54,
    },
    { type: 'text', node, at: at(node, 30 * inward, 18), align, text: name },
    text !== undefined && {
      type: 'token',
      node,
      text,
      tone,
      size: 15,
      tail: at(node),
      at: at(node, -30 * inward, 47),
      align,
    },
    isSelling(run) &&
      sold > 0 && {
        type: 'glyph',
        glyph: 'pizza',
        count: sold,
        size: 36,
        alt: `${run.getName(node)} has sold ${sold > 1 ? `${sold} pizzas` : 'a pizza'}`,
        at: at(node, 120 * inward, 4),
      },
  ];
  return marks.filter((shown) => shown !== false);
}

function drawRows(run: SceneRun): Mark[] {
  const { at, mark } = run;
  const node = 'database';
  const caption = { type: 'text', node, at: at(node, 0, 37), size: 15, isLight: true } as const;
  if (isSelling(run)) {
    const text = String(readRow(getRows(run), COUNTER).value);
    const tone = mark(getCommits(run), 'stored');
    return [
      { type: 'text', node, at: at(node, 0, 11), text, size: 34, tone },
      { ...caption, text: 'counted' },
    ];
  }
  const onDuty = CLIENTS.filter((cook) => readRow(getRows(run), cook).value > 0);
  const tone = mark(getCommits(run), undefined);
  return [
    ...CLIENTS.map((cook, i): Mark => {
      const place = at(node, (i - 0.5) * 44, 11);
      const row = { node, at: place, size: 34 };
      return onDuty.includes(cook)
        ? {
            ...row,
            type: 'person',
            name: run.getName(cook),
            mood: 'calm',
            alt: `${run.getName(cook)} is on duty`,
          }
        : { ...row, type: 'glyph', glyph: 'user', count: 0, tone: tone ?? 'stored' };
    }),
    { ...caption, text: `${onDuty.length} on duty`, tone },
  ];
}

function drawLocks(run: SceneRun): Mark[] {
  const { getName } = run;
  const open = getNodeState<DatabaseState>(getDatabase(run))?.open ?? [];
  return CLIENTS.flatMap((client, i): Mark[] => {
    const own = open.filter((transaction) => transaction.client === client);
    const isBlocked = own.some(({ blocked }) => blocked);
    if (!isBlocked && !own.some(({ locks }) => locks.length > 0)) return [];
    const token: Token = isBlocked
      ? { text: `${getName(client)} waits`, tone: 'waiting', look: 'tint' }
      : { text: getName(client), glyph: 'lock', tone: 'waiting' };
    const at: Point = [66, 22 + 36 * i];
    const alt = isBlocked ? undefined : `${getName(client)} holds a lock`;
    return [{ type: 'token', node: 'database', at, ...token, size: 16, alt }];
  });
}

/** Lists the latest commits. A sale shows the counter before and after it, which gives a lost update away. */
function drawCommits(run: SceneRun): Mark[] {
  const { mark, getName, history } = run;
  const commits = getCommits(run).filter((commit) => !isErased(history, commit));
  const tokens = commits.map((commit, i): Token => {
    const { client, key, value } = commit.value;
    const previous = commits[i - 1];
    if (key !== COUNTER) return { text: `${getName(client)}: off`, tone: mark(commit, 'stored') };
    const before = previous?.value.value ?? 0;
    const isRepeat = commits.slice(0, i).some((other) => other.value.call === commit.value.call);
    const increaseTone = isRepeat ? mark(commit, 'stored') : 'stored';
    const tone = value <= before ? mark(previous, 'stored') : increaseTone;
    return { text: `${getName(client)}: ${before} → ${value}`, tone };
  });
  const shown = tokens.slice(-SHOWN_COMMITS);
  return [
    { type: 'text', at: [300, 10], text: 'commits', isLight: true, alt: '' },
    ...(shown.length > 0 ? shown : [{ text: 'none', look: 'ghost' } as const]).map(
      (token, i): Mark => ({
        type: 'token',
        look: 'tint',
        size: 15,
        height: 23,
        ...token,
        at: [300, 32 + 25 * i],
      }),
    ),
  ];
}

function describeEvent({ trigger, entries, getName }: SceneEvent): string | null {
  if (trigger.type === 'invoked') return `${getName(String(trigger.node))} starts a new transaction.`;
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<TransactionMessages>(trigger);
  const [sender, receiver] = [trigger.from, trigger.to].map(getName);
  if (kind === 'rows') return `${receiver} reads “${formatRows(body)}”.`;
  if (kind === 'update' && !entries.some(({ type }) => type === 'sent'))
    return `${sender}’s write waits for the lock.`;
  if (kind === 'updated' && body.count > 0)
    return `${receiver} gets the lock and writes, but hasn’t committed yet.`;
  return kind === 'committed' ? `${receiver} has committed.` : null;
}

export const transactionsScene: Scene = {
  size: [360, 244],
  maxBend: 12,

  place: () => ({
    ann: { at: [32, 182], shape: 'none', size: [58, 58] },
    database: { at: [180, 54], shape: 'database', size: [108, 102] },
    ben: { at: [328, 182], shape: 'none', size: [58, 58] },
  }),

  draw: (run) => [
    ...getRoleNodes(run.view, 'client').flatMap((client, i) => drawClient(run, client, i)),
    {
      type: 'text',
      node: 'database',
      at: run.at('database', 0, -16),
      text: 'Database',
      size: 16,
    },
    ...drawRows(run),
    ...drawLocks(run),
    ...drawCommits(run),
  ],

  drawMessage(message, context): Token {
    const { kind } = asMessage<TransactionMessages>(message);
    const text = getMessageText(transactionLabels, message, context);
    if (kind === 'error') return { text, tone: 'failed', look: 'solid' };
    if (kind === 'rows') return { text, tone: 'stored', size: 18 };
    return kind === 'update' ? { text, tone: 'stored', look: 'solid', size: 18 } : { text };
  },

  describeEvent,
};
