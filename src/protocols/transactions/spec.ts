/** The spec: the commits must leave the rows as the same transactions would, had they run one after another. */

import { findFault, formatFault } from '#/engine/contracts/find-fault';
import { getRoleNodes, getRoleStates } from '#/engine/contracts/selectors';
import { defineSpec, getEffects, isErased, type RunSnapshot } from '#/engine/contracts/spec';
import type { Effect } from '#/engine/sim';
import { formatCount, formatList } from '#/engine/text';
import type { DatabaseState } from './database';
import { COUNTER, type Commit, readRow, type StatementResult } from './types';

/** Whether the earlier commit was still on the disk when the later one was made. */
const isKeptUntil = ({ outages }: RunSnapshot, earlier: Effect<Commit>, later: Effect<Commit>) =>
  !outages.some(
    ({ node, isDiskLost, from }) =>
      node === earlier.node && isDiskLost && from >= earlier.at && from < later.at,
  );

/** Returns the sales that the next sale overwrote instead of adding to. */
function findOverwritten(run: RunSnapshot): readonly Effect<Commit>[] {
  const sales = getEffects<Commit>(run, 'commits').filter(({ value }) => value.key === COUNTER);
  return sales.filter((sale, i) => {
    const next = sales[i + 1];
    return next !== undefined && isKeptUntil(run, sale, next) && next.value.value <= sale.value.value;
  });
}

/** Names the clients that gave up, and the fault if it was the same for all. */
function explainTimeouts(run: RunSnapshot): string {
  const databases = getRoleNodes(run.view, 'database').map(({ id }) => id);
  const requests = run.shortfall.filter(({ observation }) => observation?.as === 'timeout');
  const [fault, ...others] = new Set(
    requests.map((request) => findFault(run, [request.node, ...databases], request)),
  );
  const cause =
    fault && others.length === 0 ? formatFault(run, fault) : 'the database’s answer didn’t come in time';
  return `${formatList(requests.map(({ node }) => run.getName(node)))} gave up, because ${cause}.`;
}

/** Says why a client's transaction didn't commit, or why the database made it start again. */
function explainClients(
  run: RunSnapshot,
  commits: readonly Effect<Commit>[],
  isAnyOpen: boolean,
): string | null {
  const { getName, requests } = run;
  const hasCommit = (id: unknown) => commits.some(({ value }) => value.call === id);
  const unfinished = run.shortfall[0] ?? requests.find(({ outcome }) => outcome !== 'ok');
  const name = unfinished && getName(unfinished.node);
  if (unfinished && hasCommit(unfinished.id))
    return `${name}’s COMMIT worked, but ${name} never learned that.`;
  const statements = getEffects<StatementResult>(run, 'statement').map(({ value }) => value);
  if (unfinished?.observation?.as === 'crash') {
    const last = statements.findLast(({ client }) => client === unfinished.node);
    return last?.step === 'update' && last.result === 1 && !isAnyOpen
      ? `${name} crashed. The database rolled that transaction back, and freed its lock.`
      : `${name} crashed, and that transaction didn’t commit.`;
  }
  if (unfinished?.observation?.as === 'timeout') return explainTimeouts(run);
  if (unfinished && run.abandoned.includes(unfinished))
    return `${name} crashed before starting a transaction.`;
  const abort = statements.find(({ result }) => result === '40001');
  return abort
    ? `The data changed after ${getName(abort.client)}’s snapshot, so the database aborted that try.`
    : null;
}

export const transactionsSpec = defineSpec({
  requests: { noun: ['transaction', 'transactions'] },
  effect: 'commits',
  measure(run) {
    const commits = getEffects<Commit>(run, 'commits');
    const sales = commits.filter(({ value }) => value.key === COUNTER);
    const signOffs = commits.filter(({ value }) => value.key !== COUNTER);
    const cooks = run.view.nodes.filter(({ role }) => role === 'client').map(({ id }) => id);
    const erased = commits.filter((commit) => isErased(run, commit));
    const kept = commits.filter((commit) => !erased.includes(commit)).map(({ value }) => value);
    const emptiesKitchen = (last: Effect<Commit>) =>
      cooks.every((cook) =>
        signOffs.some(
          (other) => other.value.key === cook && other.index <= last.index && isKeptUntil(run, other, last),
        ),
      );
    const open = getRoleStates<DatabaseState>(run.view, 'database').flatMap((state) => state.open);
    const statements = getEffects<StatementResult>(run, 'statement');
    const overwritten = findOverwritten(run);
    const [lostSale] = overwritten;
    const nextSale = lostSale && sales[sales.indexOf(lostSale) + 1];
    return {
      fix: run.view.params.fix,
      /** The clients of the first sale that was overwritten, and of the sale that overwrote it. */
      race: lostSale && nextSale ? [lostSale, nextSale].map(({ value }) => run.getName(value.client)) : null,
      clientReason: explainClients(run, commits, open.length > 0),
      areAllAnswered: run.requests.every(({ outcome }) => outcome === 'ok'),
      /** The counter and the number of sales that each report found. */
      reports: run.requests.flatMap((request) => {
        const found = request.observation?.value;
        return Array.isArray(found) ? [{ request, counter: Number(found[0]), sales: Number(found[1]) }] : [];
      }),
      /** Operations that committed a sale, once or more. */
      sold: new Set(sales.map(({ value }) => value.call)).size,
      counter: readRow(kept, COUNTER).value,
      onDuty: cooks.filter((cook) => readRow(kept, cook).value > 0).length,
      signOffs: signOffs.length,
      /** Serialization failures. */
      aborts: statements.filter(({ value }) => value.result === '40001').length,
      waits: statements.filter(({ value }) => value.result === 'waits').length,
      open: open.length,
      involved: {
        overwritten,
        repeated: sales.filter((sale) =>
          sales.some((other) => other !== sale && other.value.call === sale.value.call),
        ),
        skewed: signOffs.some(emptiesKitchen) ? signOffs : [],
        erased,
        open: run.operations.filter(({ id }) => open.some(({ call }) => call === id)),
      },
    };
  },
  safety: {
    'no update is lost': {
      findViolation: ({ sold, counter, involved }) =>
        involved.overwritten.length > 0
          ? {
              text: `An update was lost: ${sold} sold, and the counter says ${counter}.`,
              involved: involved.overwritten,
            }
          : null,
      isExercised: ({ sold }) => sold > 0,
    },
    'a cook stays on duty': {
      findViolation: ({ involved }) =>
        involved.skewed.length > 0
          ? { text: 'Both cooks went home, and left the kitchen empty.', involved: involved.skewed }
          : null,
      isExercised: ({ signOffs }) => signOffs > 0,
    },
    'no sale commits twice': {
      findViolation: ({ sold, counter, involved }) =>
        involved.repeated.length > 0
          ? {
              text: `A sale was repeated: ${sold} sold, and the counter says ${counter}.`,
              involved: involved.repeated,
            }
          : null,
      isExercised: ({ sold }) => sold > 0,
    },
    'a report adds up': {
      findViolation({ reports }) {
        const report = reports.find(({ counter, sales }) => counter !== sales);
        if (!report) return null;
        const text = `A report found ${formatCount(report.sales, 'sale')}, and a counter of ${report.counter}.`;
        return { text, involved: [report.request] };
      },
      isExercised: ({ reports }) => reports.length > 0,
    },
    'commits are durable': {
      findViolation: ({ involved: { erased } }) =>
        erased.length > 0
          ? { text: `The database lost ${formatCount(erased.length, 'commit')}.`, involved: erased }
          : null,
    },
  },
  liveness: {
    'every transaction ends': {
      harm: 'stuck',
      findViolation: ({ open, involved }, isPermanent) =>
        open > 0
          ? {
              text: isPermanent
                ? `${formatCount(open, 'transaction')} will never end.`
                : `${formatCount(open, 'transaction is', 'transactions are')} still open.`,
              involved: involved.open,
            }
          : null,
    },
  },
  describeProgress: ({ open }) =>
    open > 0 ? `${formatCount(open, 'transaction is', 'transactions are')} open.` : null,
  describeSuccess({ sold, counter, signOffs, onDuty }) {
    if (sold > 0) return `${formatCount(sold, 'pizza')} sold, and the counter says ${counter}.`;
    return signOffs > 0 ? `${formatCount(onDuty, 'cook stays', 'cooks stay')} on duty.` : null;
  },
  explain({ race, involved, clientReason, areAllAnswered, sold, signOffs, fix }) {
    if (race)
      return race[0] === race[1]
        ? `${race[0]} read the counter before an earlier try had committed.`
        : `${race[1]} read the counter before ${race[0]}’s commit, and then overwrote it.`;
    if (involved.skewed.length > 0) return 'Each counted two cooks on duty, and they changed different rows.';
    if (involved.repeated.length > 0)
      return 'A COMMIT worked but wasn’t confirmed, so the client ran the sale again.';
    if (involved.erased.length > 0) return 'Its disk was wiped.';
    if (clientReason || !areAllAnswered) return clientReason;
    if (signOffs === 1) return 'The second cook saw that the first had gone, and stayed.';
    if (sold < 2) return null;
    return fix === 'atomic'
      ? 'Each UPDATE added 1 to the newest value.'
      : 'The second sale was computed from a read after the first commit.';
  },
});
