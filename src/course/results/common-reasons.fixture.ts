/** The reasons, and parts of reasons, that several lessons give. */

import type { Command } from '#/engine/sim';
import { checkReason, type Reasons } from './check-reason.fixture';
import { findOrders } from './order-history.fixture';
import { getCalls } from './register-history.fixture';
import { isAbout, splitList } from './run-queries.fixture';
import type { ShownRun } from './scene-oracle.fixture';

/** Checks a clause such as "Payments is down". */
export function isTrueFault(run: ShownRun, clause: string): boolean {
  const hadCommand = (matches: (command: Command) => boolean) => (a: string, b: string) =>
    run.history.some(
      (item) =>
        item.type === 'command' &&
        matches(item.command) &&
        'links' in item.command &&
        item.command.links.some(({ from, to }) => from === run.getId(a) && to === run.getId(b)),
    );
  const faults: Reasons = {
    '(T|t)he link *–* is cut': run.isCut,
    '(T|t)he link *–* is slow': run.isDelayed,
    '(T|t)he link *–* loses messages': run.isLossy,
    '(T|t)he link *–* was cut': hadCommand(({ verb }) => verb === 'cut'),
    '(T|t)he link *–* was slow': hadCommand(
      (command) => command.verb === 'rule' && Boolean(command.rules.delayUs),
    ),
    '(T|t)he link *–* lost messages': hadCommand(
      (command) => command.verb === 'rule' && Boolean(command.rules.loss),
    ),
    '* was paused': (name) => run.hasCommand('pause', name),
    '* is down': run.isDown,
    '* was down': run.hasCrashed,
    '* is (paused|frozen)': run.isPaused,
    '* is cut off': run.isCut,
    '* was cut off': (name) =>
      run.view.nodes.some(({ id }) => hadCommand(({ verb }) => verb === 'cut')(name, id)),
    'The link to * loses messages': run.isLossy,
  };
  return !checkReason(clause, [faults]);
}

/** Returns a check for the clauses of a reason. Each is a fault, or one of a lesson's own causes, in lower case. */
export const createCauseCheck =
  (run: ShownRun, causes: Reasons = {}) =>
  (...clauses: string[]): boolean =>
    clauses.every((clause) => !checkReason(clause.toLowerCase(), [causes]) || isTrueFault(run, clause));

/** For the lessons whose users are a node that can crash. */
export const getAbsenceReasons = ({ isStopped, hasCrashed, hasCommand }: ShownRun): Reasons => ({
  'The * are offline, so they send nothing.': isStopped,
  'The * sent nothing while they were offline.': (name) => hasCrashed(name) || hasCommand('pause', name),
});

/** Checks a clause such as "Shop’s clock was 40 ms fast" against the servers' log lines. */
export function isTrueSkew({ getEffects }: ShownRun, clause: string): boolean {
  const getOffsets = (name?: string) =>
    getEffects<{ clock: number }>('log', name).map(({ at, value }) => value.clock - at);
  const skews: Reasons = {
    '*’s clock was * fast': (name, skew) => getOffsets(name).some((us) => isAbout(skew, us)),
    '*’s clock was * slow': (name, skew) => getOffsets(name).some((us) => isAbout(skew, -us)),
    'Two clocks differed by *': (skew) =>
      getOffsets().some((a, _, all) => all.some((b) => isAbout(skew, a - b))),
  };
  return !checkReason(clause, [skews]);
}

/** Why a server's log lacks a line. */
export const getMissingLineReasons = (run: ShownRun, hasLostMessage: boolean): Reasons => ({
  'These servers never send a lost message again.': hasLostMessage,
  '*, and a lost message is never sent again.': (fault) => hasLostMessage && isTrueFault(run, fault),
  '*, so its work hasn’t started.': (fault) => isTrueFault(run, fault),
});

export const getOrderReasons = (run: ShownRun): Reasons => ({
  '* is paused, and places no more orders.': run.isPaused,
  '* is down. It has forgotten its orders, and places no more.': run.isDown,
  '* crashed, and forgot the orders that it was waiting for.': run.hasCrashed,
  'No answer came in time: *.': createCauseCheck(run),
  '*. Also, *.': createCauseCheck(run, {
    'phones kept using the old address': run.hasEffect('order misdirected'),
  }),
  'The link *.': (rest) => isTrueFault(run, `the link ${rest}`),
  'No answer came in time, and the app can’t tell why.':
    run.isIncomplete ||
    findOrders(run.history, 'status changed').some(({ status }) => status === 'timed-out'),
});

export const getClientLinkReasons = (run: ShownRun): Reasons => ({
  'The link *, and * (doesn’t retry|got no answer in time).': (fault, client) =>
    isTrueFault(run, `The link ${fault}`) && run.lacksAnswer(client),
});

export function getRegisterReasons(run: ShownRun): Reasons {
  const { hasCrashed, hasError, lacksAnswer, isIncomplete } = run;
  const reads = getCalls(run.history).filter(({ f, result }) => f === 'read' && result !== null);
  return {
    ...getClientLinkReasons(run),
    '(Server |)* lost its disk, and all that it had stored.': run.hasLostDisk,
    '(Server |)* is down, so it can’t sync.': run.isDown,
    '(Server |)* is paused, so it can’t sync.': run.isPaused,
    '(Server |)* can’t reach *.': run.isCut,
    '(Server |)* crashed, and didn’t confirm the change to *.': (phone) => hasCrashed(phone) && isIncomplete,
    '* crashed, and got no answer.': (clients) => splitList(clients).every(hasCrashed),
    '(Server |)* stored the write, but was down while * waited for the answer.': (replica, client) =>
      lacksAnswer(client) &&
      hasCrashed(replica) &&
      run.getEffects('register').some(({ node }) => node === run.getId(replica)),
    '* can only ask *, which was down.': (client, replica) => lacksAnswer(client) && hasCrashed(replica),
    'Server B must ask A, and got no reply in time.': hasError('the leader does not answer'),
    '(Server |)* didn’t hear from enough replicas in time.': hasError('unavailable'),
    'No answer from * reached *( in time|).': (_replica, client) => lacksAnswer(client),
    '(Server |)* lacks a quorum: it has no reply from *.': lacksAnswer(),
    'One read returned the new value, and a later read the old value.': reads.some((first) =>
      reads.some(({ start, result }) => start > first.end && result !== first.result),
    ),
  };
}

/** For the lessons of ordered broadcast. */
export function getOutageReasons({
  view,
  params,
  hasCommand,
  hasCrashed,
  hasLostDisk,
  isCut,
  isDown,
}: ShownRun): Reasons {
  const role = params.order === 'one copy' ? 'only copy' : 'sequencer';
  const hasRole = (text: string) => params.order !== 'arrival' && text === role;
  return {
    'A server lost its disk, and with it what it had shown.': hasLostDisk(),
    '*’s server is down.': isDown,
    '*’s server was down.': hasCrashed,
    '*’s server, the *, is down.': (name, text) => isDown(name) && hasRole(text),
    '*’s server, the *, was down.': (name, text) => hasCrashed(name) && hasRole(text),
    '*’s server is cut off from the *.': (name, text) => isCut(name) && hasRole(text),
    '*’s server was cut off from the *, and doesn’t retry.': (_name, text) =>
      hasCommand('cut') && hasRole(text),
    '*’s server is cut off from *’s.': isCut,
    'Messages between the servers were lost.': view.ledger.dropped > 0,
  };
}

/** Why a Paxos proposer still waits. */
export function getBallotReasons({ view, getEffects, isStopped, isCut, isLossy }: ShownRun): Reasons {
  const acceptors = view.nodes.filter(({ role }) => role === 'acceptor').map(({ id }) => id);
  const majority = (acceptors.length + 1) / 2;
  const hasBidAgain = (name: string) => getEffects('ballot', name).length > 1;
  return {
    [`* can reach * of ${acceptors.length} acceptors, and needs ${majority}.`]: (name, count) =>
      Number(count) < majority &&
      acceptors.filter((id) => !isStopped(id) && !isCut(id, name) && !isLossy(id, name)).length <=
        Number(count),
    'A higher ballot of the other proposer shut out *’s, so * bid again.': (name, again) =>
      name === again && hasBidAgain(name),
    '* had to start again before a majority had accepted and replied.': hasBidAgain,
  };
}
