import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import { isAbout } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';
import { second } from '#/engine/units';

const BURNT_AT_US = 90_000_000;
const DONE_AT_US = 80_000_000;

const oracle: SceneOracle = (run) => {
  const { history, view, params, marks, getTexts, getEffects, isStopped, isCut } = run;
  const findWrite = (key: string) =>
    history.find((item) => item.type === 'persisted' && item.key === key)?.at;
  const [seenAt, takenOutAt] = [findWrite('seen'), findWrite('taken out')];
  const isBurnt = (takenOutAt ?? view.at) >= BURNT_AT_US;
  const oven = marks.find((mark) => mark.type === 'glyph' && mark.node === undefined);
  const isOverloaded = Number(params.pictureBytes) > Number(view.links[0]?.rules.bandwidth?.bytesPerSecond);
  const isPictureAge = (age: string) =>
    getEffects('shown').some(
      (shown) =>
        shown.at === seenAt &&
        getEffects('picture taken').some(
          ({ at, value }) => value === shown.value && isAbout(age, shown.at - at),
        ),
    );
  const showsPizza = getTexts('tablet').some((text) => ['raw', 'done', 'burnt'].includes(text));
  const reasons: Reasons = {
    'Sam missed the moment when it was done: *.': (fault) =>
      Number(seenAt) > DONE_AT_US && isTrueFault(run, fault),
    'The picture needed *: it queued, and *.': (age, fault) =>
      isOverloaded && isPictureAge(age) && isTrueFault(run, fault),
    'The picture needed *: *.': (age, fault) => isPictureAge(age) && isTrueFault(run, fault),
    'The camera stopped before the pizza was done.': getEffects('picture taken').every(
      ({ at }) => at < DONE_AT_US,
    ),
    'Sam’s tablet has stopped.': isStopped('tablet'),
    'The link is cut, so no picture gets through.': isCut() && seenAt === undefined,
    'The picture of the done pizza is still in the queue.':
      seenAt === undefined && view.messages.length > 0 && !view.links[0]?.rules.delayUs,
    'The picture of the done pizza is still on its way.': seenAt === undefined && view.messages.length > 0,
    'The picture of the done pizza had to queue, and is still on its way.':
      isOverloaded && seenAt === undefined && view.messages.length > 0,
    'No picture of the done pizza has arrived.': seenAt === undefined,
    '“Take it out” never reached the oven.': seenAt !== undefined && takenOutAt === undefined,
    '“Take it out” needed another * to reach the oven.': (time) =>
      isAbout(time, Number(takenOutAt) - Number(seenAt)),
    'The first picture of it that Sam saw was taken * after it was done.': (time) =>
      getEffects('picture taken').some(({ at }) => at <= Number(seenAt) && isAbout(time, at - DONE_AT_US)),
    'The picture needed * to reach Sam.': isPictureAge,
    'The picture needed *, because it queued behind older pictures.': (age) =>
      isOverloaded && isPictureAge(age),
    'The link carries all that the camera sends, so no picture has to wait.': !isOverloaded,
    'The short buffer drops pictures, so the others don’t wait long.':
      isOverloaded && view.ledger.dropped > 0,
  };
  return [
    reasons,
    run.checkNumbers({ burnt: Number(isBurnt) }),
    run.result.status === 'ok' && takenOutAt === undefined && 'the pizza was never taken out',
    seenAt !== undefined && run.checkNumbers({ late: Math.round((seenAt - DONE_AT_US) / second) }),
    (oven?.type === 'glyph' && oven.glyph === 'burnt-pizza') !== isBurnt && 'the oven shows another pizza',
    getTexts('tablet').includes('Take it out') !==
      (seenAt !== undefined && showsPizza && !(isBurnt && takenOutAt)) && 'Sam’s bubble is wrong',
  ];
};

export default oracle;
