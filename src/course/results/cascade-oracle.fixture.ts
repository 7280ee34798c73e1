import type { Json } from '#/engine/sim';
import { second } from '#/engine/units';
import type { Reasons } from './check-reason.fixture';
import { getAbsenceReasons, isTrueFault } from './common-reasons.fixture';
import type { SceneOracle, ShownRun } from './scene-oracle.fixture';

const WINDOW_US = 2_000_000;

/** Lists the outcomes of the calls that ended after a time. */
const listOutcomes = ({ history }: ShownRun, since: number) =>
  history.flatMap((item) => {
    const response = item.type === 'recorded' && item.record.kind === 'response' ? item.record : item;
    return item.at > since && 'outcome' in response ? response.outcome : [];
  });

/** Checks the chain's faces, its “served 10/s”, and its “12 waiting”, which is due once a call has waited for half a second. */
function checkUserCounts(run: ShownRun): (string | false)[] {
  const { history, view, params } = run;
  const startTimes = new Map<unknown, number>();
  for (const item of history) {
    if (item.type === 'crashed' && item.node === 'users') startTimes.clear();
    if (item.type === 'invoked') startTimes.set(item.op, item.at);
    if (item.type === 'completed') startTimes.delete(item.op);
    if (item.type !== 'recorded') continue;
    if (item.record.kind === 'request') startTimes.set(item.record.id, item.at);
    if (item.record.kind === 'response') startTimes.delete(item.record.id);
  }
  const isRate = params.callsPerSecond !== 0;
  const outcomes = listOutcomes(run, isRate ? view.at - second : -1);
  const served = outcomes.filter((outcome) => outcome === 'ok');
  const isOverdue = [...startTimes.values()].some((at) => at <= view.at - second / 2);
  const expected = ['Users', `served ${served.length}${isRate ? '/s' : ''}`];
  if (isOverdue) expected.push(`${startTimes.size} waiting`);
  const shown = run.getTexts('users').join(', ');
  const moods = run.marks.flatMap((mark) => (mark.type === 'person' ? mark.mood : []));
  const isFastAgain =
    params.slowdown === 1 &&
    history.some(
      (item) =>
        item.type === 'command' &&
        item.command.verb === 'set' &&
        item.command.param === 'slowdown' &&
        Number(item.command.value) > 1,
    );
  return [
    shown !== expected.join(', ') && `the users show “${shown}”, not “${expected.join(', ')}”`,
    moods.includes('pleased') && served.length === 0 && 'a user is pleased, but none was served',
    moods.includes('annoyed') && served.length === outcomes.length && 'a user is annoyed, but no call failed',
    moods.includes('waiting') && !isOverdue && 'a user waits, but no call is overdue',
    run.getTexts('database').includes('again') && !isFastAgain && 'the database isn’t fast again',
  ];
}

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, isIncomplete, getTexts, isDelayed } = run;
  const since = view.at - WINDOW_US;
  const outcomes = listOutcomes(run, since);
  const database = view.nodes.at(-1)?.state as {
    pool: { queue: readonly Json[]; rejectedFull: number };
  } | null;
  const reasons: Reasons = {
    ...getAbsenceReasons(run),
    '*, so calls ran out of time.': (fault) => isTrueFault(run, fault) && isIncomplete,
    'The services are still working through their queues.': view.nodes
      .slice(1)
      .some(({ state }) => (state as typeof database)?.pool.queue.length),
    '* call(|s) failed earlier.': (count) =>
      Number(count.replace(',', '')) === result.requests.failed + result.requests.unanswered,
    '*, and every call needs it.': (fault) => isTrueFault(run, fault),
    'The first service rejects every call.': params.rejectsAll === true,
    'On the slow link, answers from * come after the caller gave up.': isDelayed,
    'Retries (add to a long queue|keep the queue full), so answers come after the caller gave up.':
      params.retries !== 0 && isIncomplete,
    'Requests wait so long in the queue that answers come after the caller gave up.':
      Number(database?.pool.queue.length) > 0,
    'The database skips requests that have too little time left.': params.propagatesDeadline === true,
    'The database gets more than it can do, and rejects what its queue can’t hold.':
      Number(database?.pool.rejectedFull) > 0,
  };
  // A crash ends the waiting calls without a response.
  if (history.some(({ type, node, at }) => type === 'crashed' && node === 'users' && at > since))
    return [reasons];
  const percent = (100 * outcomes.filter((outcome) => outcome === 'ok').length) / outcomes.length;
  const isTrue = (text: string) =>
    outcomes.length === 0
      ? text.startsWith('no answers')
      : Math.abs(Number.parseInt(text, 10) - percent) <= 1;
  return [
    reasons,
    outcomes.length > 0 &&
      !isTrue(String(result.numbers['per cent served now'])) &&
      `the result doesn’t have that ${percent} % were served`,
    ...(run.scene === 'deadlines'
      ? [!getTexts('users').some(isTrue) && `the users don’t show that ${percent} % were served`]
      : checkUserCounts(run)),
  ];
};

export default oracle;
