import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, marks, getTexts, getEffects } = run;
  const { hasEffect, isDown, isCut, hasCrashed, hasLostDisk, hasCommand } = run;
  const getWrites = (key: string) =>
    history.flatMap((item) => (item.type === 'persisted' && item.key === key ? item : []));
  const books = getWrites('books').length;
  const errors = [
    run.checkNumbers({ books }),
    !getTexts('printer').some((text) => text.startsWith(`${books} book`)) && 'miscounts the books',
  ];
  const workers = ['A', 'B'].filter((id) => !isDown(id));
  const statuses = getEffects<{ status: string }>('job').map(({ value }) => value.status);
  const hasExpired = statuses.slice(1).includes('visible');
  const hasEnded = (worker: string, outcome: string) =>
    getEffects('ended', worker).some(({ value }) => value === outcome);
  const reasons: Reasons = {
    'A disk was wiped. The queue and the printer need disks that survive.': hasLostDisk(),
    'The network duplicated a message of one delivery.': hasCommand('duplicate'),
    'The timeout ran out before a worker had started the job.': hasExpired,
    'Worker * still had the job, but no heartbeat reached the queue in time.': (worker) =>
      hasEffect('started', worker) && hasExpired && params.hasHeartbeats === true,
    'Worker * still had the job when the visibility timeout ran out.': (worker) =>
      hasEffect('started', worker) && hasExpired,
    'Worker * crashed, and the job stayed hidden until the timeout ran out.': (worker) =>
      hasCrashed(worker) && hasExpired,
    'Worker * got no reply in time, so it left the job in the queue.': (worker) => hasEnded(worker, 'failed'),
    'Worker * had finished, but its “delete” didn’t reach the queue in time.': (worker) =>
      hasEnded(worker, 'done') && hasExpired,
    'The worker looked for the order before it was committed.': ['A', 'B'].some((worker) =>
      hasEnded(worker, 'no order'),
    ),
    'Workers started the job * times, but only one of those reached the printer.': (count) =>
      getEffects('started').length === Number(count) && books === 1,
    'That was luck: the timeout ran out, but no other worker got the job.':
      hasExpired && getEffects('started').length === 1,
    'No worker is running.': workers.length === 0,
    'The * is down.': isDown,
    'No running worker can reach the *.': (name) => workers.every((id) => isCut(id, name)),
    'Three deliveries timed out, so the queue set the job aside.':
      params.hasDeadLetters === true && hasExpired,
    'The work always ends in an error, so no worker deletes the job.': params.isPoison === true,
    'The printer knew the idempotency key, and ignored the repeat.':
      params.isIdempotent === true && books === 1,
    'The job took longer than the timeout, but heartbeats kept it hidden.':
      statuses.length === 3 && params.hasHeartbeats === true,
    'The job stayed hidden until its worker deleted it.': statuses.length === 3,
  };
  if (hasLostDisk()) return [reasons, ...errors];
  const job = getWrites('job').at(-1)?.value as { status: string } | undefined;
  const tones = marks.flatMap((mark) => (mark.type === 'glyph' && mark.glyph === 'book' ? [mark.tone] : []));
  return [
    reasons,
    ...errors,
    !getTexts('queue').some((text) => text.endsWith(job?.status ?? 'empty')) && 'the job’s status is wrong',
    marks.some((mark) => mark.type === 'glyph' && mark.glyph === 'lock') !== (job?.status === 'hidden') &&
      'the lock is wrong',
    tones.some((tone, i) => (tone === 'wrong') !== i > 0) && 'doesn’t mark exactly the extra books',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts, marks }) => {
  if (node === 'queue') return label === (texts.includes('job hidden') ? 'job hidden' : '');
  const isBusy = marks.some(
    (mark) => mark.node === node && (mark.alt === 'working' || mark.alt === 'waiting'),
  );
  return label === (isBusy ? 'has job' : '');
};
