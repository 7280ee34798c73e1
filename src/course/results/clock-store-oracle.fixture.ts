import type { Reasons } from './check-reason.fixture';
import { isTrueFault } from './common-reasons.fixture';
import { isAbout } from './run-queries.fixture';
import type { SceneOracle, ShownRun } from './scene-oracle.fixture';

/** Returns the value on a replica's disk at the end. */
export function getStoredValue({ history }: ShownRun, replica: string): string {
  const last = history.findLast(
    (item) =>
      item.node === replica &&
      (item.type === 'persisted' || (item.type === 'crashed' && item.disk === 'lost')),
  );
  return last?.type === 'persisted'
    ? String((last.value as Record<string, { value: string }>)['']?.value)
    : 'empty';
}

/** Checks the copies, and lists the reasons. The lessons on clocks and commit wait share this store. */
export function findStoreErrors(run: ShownRun): ReturnType<SceneOracle> {
  const { history, params, isIncomplete, getTexts } = run;
  const { getEffects, hasEffect, hasCrashed, hasLostDisk, hasCommand, lacksAnswer } = run;
  const [a, b] = ['A', 'B'].map((replica) => getStoredValue(run, replica));
  const stamps = history.flatMap((item) =>
    item.type === 'recorded' && item.record.kind === 'effect' && item.record.name === 'stamp'
      ? { at: item.at, offsetUs: (item.record.value as { wall: number }).wall - item.at }
      : [],
  );
  const [first, second] = stamps;
  const skewUs = first && second ? first.offsetUs - second.offsetUs : Number.NaN;
  const gapUs = first && second ? second.at - first.at : Number.NaN;
  const waitUs = Number(params.commitWaitUs);
  const reasons: Reasons = {
    'Both timestamps came from one clock: the timestamp server’s.': params.timestamps === 'oracle',
    'Both timestamps came from one clock: *’s.': (name) => getEffects('stamp', name).length > 1,
    '(Replica|Server) *’s clock went back between the writes.': (name) =>
      hasCommand('clock', name) && skewUs > 0,
    '(Replica|Server) * hadn’t heard of the first timestamp, so it used its own clock.': (name) =>
      params.timestamps === 'hybrid' && hasEffect('stamp', name) && skewUs >= gapUs,
    '(Replica|Server) * had heard of a later timestamp, and counted on from it.': (name) =>
      params.timestamps === 'hybrid' && hasEffect('stamp', name),
    'The two clocks agreed.': skewUs === 0,
    'The newer write got its timestamp from the clock that was ahead.': skewUs < 0,
    'The clocks were * apart, but the writes only * apart.': (skew, gap) =>
      isAbout(skew, skewUs) && isAbout(gap, gapUs) && skewUs >= gapUs,
    'The clocks were * apart, but the writes were * apart.': (skew, gap) =>
      isAbout(skew, skewUs) && isAbout(gap, gapUs) && skewUs <= gapUs,
    'The clocks were * apart, and the wait was only *.': (skew, wait) =>
      isAbout(skew, skewUs) && isAbout(wait, waitUs) && waitUs <= skewUs,
    'The clocks were * apart, and the wait of * covered that.': (skew, wait) =>
      isAbout(skew, skewUs) && isAbout(wait, waitUs) && waitUs >= skewUs,
    'The clocks were * apart, more than the wait, so the right order was luck.': (skew) =>
      isAbout(skew, skewUs) && waitUs < skewUs,
    'A replication message never arrived, and none is sent twice.': a !== b && params.gossipUs === 0,
    'The servers resend their values, but an update hasn’t got through.': a !== b && params.gossipUs !== 0,
    'The timestamps were equal. It was luck that the newer write won the tie.': skewUs === gapUs,
    'The servers haven’t synced, because *.': (fault) => a !== b && isTrueFault(run, fault),
    '(The “done” didn’t arrive:|The write is sent only once, and) *.': (fault) =>
      lacksAnswer() && isTrueFault(run, fault),
    'The write was based on an old version.': getEffects('reject').length > 0,
    'A server lost its disk.': hasLostDisk(),
    '(Replica|Server) * discarded it for its older timestamp, and no “done” came back.': (server) =>
      lacksAnswer() && run.hasEffect('stamp', server),
    'No “done” came back in time.': lacksAnswer(),
    '(Replica|Server) (A|B) can’t save without a timestamp, and it got none.':
      params.timestamps === 'oracle' && lacksAnswer(),
    'The write never reached a running server.': history.some(
      (item) =>
        item.type === 'invoked' &&
        getEffects<{ call: string }>('stamp').every(({ value }) => value.call !== item.op),
    ),
    '(Replica|Server) * crashed before it stored the write.': hasCrashed,
    '* crashed, so a request was left unfinished.': (name) => hasCrashed(name) && isIncomplete,
  };
  return [
    reasons,
    !getTexts('A').some((text) => text.split(' ')[0] === a) && `A doesn’t show “${a}”`,
    !getTexts('B').some((text) => text.split(' ')[0] === b) && `B doesn’t show “${b}”`,
    a !== b && run.result.status === 'ok' && `is ok, but A has ${a} and B ${b}`,
  ];
}
