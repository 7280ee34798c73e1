import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts, getId, isDown, hasCrashed, hasLostDisk } = run;
  /** Returns a node's latest write, unless a wiped disk has erased it. */
  const read = (node: string) => {
    const last = history.findLast(
      (item) =>
        item.node === node &&
        (item.type === 'persisted' || (item.type === 'crashed' && item.disk === 'lost')),
    );
    return last?.type === 'persisted' ? last.value : null;
  };
  const completion = history.find((item) => item.type === 'completed');
  const answer = completion?.type === 'completed' ? completion.observation.value : undefined;
  const booked = ['flight', 'hotel'].filter((node) => read(node) === 'done');
  const [, told] = /was told “(.*?)”/.exec(run.result.text) ?? [];
  const reasons: Reasons = {
    '“book” arrived after “cancel”. By luck, a repeated “cancel” came even later.':
      answer === 'cancelled' &&
      booked.length === 0 &&
      history.some(
        (item) => item.type === 'persisted' && item.node !== 'site' && item.event > Number(completion?.event),
      ),
    'The site is down.': isDown('site'),
    'A disk was wiped. A saga needs its log and its bookings to survive a crash.': hasLostDisk(),
    'The * kept no record of “cancel”, and “book” arrived after it.': (name) => booked.includes(getId(name)),
    'This site doesn’t compensate, so nothing undoes a step.': !params.compensates,
    'The site needs the (airline|hotel) to confirm “cancel” before it goes on.':
      params.compensates === true && !answer,
    'The site is down, and only the site can undo the steps of its saga.': isDown('site'),
    'The site keeps no log, so the crash erased the trip from its memory.':
      hasCrashed('site') && !params.keepsLog,
    'After its restart, the site found the unfinished trip in its log, and undid it.':
      history.some((item) => item.type === 'restarted' && item.node === 'site') && booked.length === 0,
    'The site crashed before it could answer.': hasCrashed('site') && !answer,
    'The * was full, so the site undid the step before.': (name) =>
      history.some(
        (item) => item.type === 'persisted' && item.node === getId(name) && item.value === 'rejected',
      ),
    'The * remembers the cancellation, so a late “book” can’t do harm.': (name) =>
      read(getId(name)) === 'compensated',
    'The (airline|hotel)’s answer didn’t come in time, so the site cancelled.': answer === 'cancelled',
  };
  return [
    reasons,
    run.checkNumbers({ booked: booked.length }),
    told !== undefined && told !== answer && `Nora wasn’t told “${told}”`,
    ...Object.entries({ flight: 'airline', hotel: 'hotel' }).flatMap(([node, name]) => [
      getTexts(node).includes('booked') !== booked.includes(node) && `the ${name} is wrong about its booking`,
      getTexts(node).includes('Nothing to cancel') && booked.includes(node) && `the ${name} has a booking`,
    ]),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) =>
  node === 'site' ? !label : texts.includes(label || 'no record');
