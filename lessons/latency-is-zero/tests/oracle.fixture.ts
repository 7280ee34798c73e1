import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

/** Reads "61 ms" or "2.05 s". */
const parseMs = (text = '') => Number.parseFloat(text) * (text.endsWith('ms') ? 1 : 1000);

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, checkNumbers, marks, hasCrashed } = run;
  // The result is about the latest visit, which may have queued behind earlier ones.
  const waiting: (typeof history)[number][] = [];
  let start: (typeof history)[number] | undefined;
  let end: typeof start;
  for (const item of history) {
    if (item.type === 'queued') waiting.push(item);
    if (item.type === 'invoked') [start, end] = [waiting.shift() ?? item, undefined];
    if (item.type === 'completed' && item.outcome === 'ok') end = item;
  }
  const waitMs = ((end?.at ?? Number.NaN) - (start?.at ?? 0)) / 1000;
  const isWait = (ms: number) => Math.abs(ms - waitMs) <= 11;
  const bars = marks.flatMap((mark) =>
    mark.type === 'text' && mark.align === 'start' && !mark.node ? mark.text : [],
  );
  const hasBars = !run.getTexts('phone').includes('Her waits (a dot is an answer)');
  const widths = marks.flatMap((mark) =>
    mark.type === 'token' && mark.look === 'solid' ? (mark.width ?? []) : [],
  );
  const isToScale = (width: number, i: number) =>
    Math.abs(width - 240 * Math.min(1, parseMs(bars[i]) / 2_500)) <= 2;
  const shown = marks.filter((mark) => mark.type === 'glyph' && mark.count === 1).length;
  const reasons: Reasons = {
    'Nora’s phone crashed before it had the menu.': hasCrashed('phone') && !end,
    'Nora’s phone crashed, and missed another visit.': hasCrashed('phone') && Boolean(end),
    '*. Nora’s phone crashed only later.': (fault) => hasCrashed('phone') && isTrueFault(run, fault),
    'The server crashed, and the phone never repeats a request.': hasCrashed('server') && !end,
    'A message was lost, and the phone never repeats a request.': view.ledger.dropped > 0 && !end,
    'The (delay|faults) added * to her wait.': (wait) =>
      history.some(({ type }) => type === 'command') && (parseMs(wait) < waitMs || isWait(parseMs(wait))),
    'Travel took *, and the server worked for *.': (travel, work) => isWait(parseMs(travel) + parseMs(work)),
  };
  return [
    reasons,
    hasBars && !widths.every(isToScale) && 'a bar isn’t to the scale of 2.5 s',
    end ? !isWait(Number(result.numbers.ms)) && 'the result has the wrong wait' : false,
    end && hasBars
      ? !isWait(parseMs(bars[0]) + parseMs(bars[1])) && 'the bars don’t add up to the wait'
      : false,
    !hasCrashed('phone') && checkNumbers({ dishes: shown }),
    !hasCrashed('phone') && (shown === params.dishes) !== Boolean(end) && 'the phone’s menu is wrong',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => !label || texts.includes('Menu incomplete');
