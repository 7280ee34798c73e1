import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

/** Reads "61 ms" or "2.05 s". */
const parseMs = (text = '') => Number.parseFloat(text) * (text.endsWith('ms') ? 1 : 1000);

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, checkNumbers, marks, hasCrashed } = run;
  const end = history.findLast((item) => item.type === 'completed' && item.outcome === 'ok');
  const start = history.find(({ type }) => type === 'queued' || type === 'invoked');
  const waitMs = ((end?.at ?? Number.NaN) - (start?.at ?? 0)) / 1000;
  const isWait = (ms: number) => Math.abs(ms - waitMs) <= 11;
  const bars = marks.flatMap((mark) => (mark.type === 'text' && mark.align === 'start' ? mark.text : []));
  const widths = marks.flatMap((mark) => (mark.type === 'token' ? (mark.width ?? []) : []));
  const isToScale = (width: number, i: number) =>
    Math.abs(width - 510 * Math.min(1, parseMs(bars[i]) / 7_000)) <= 2;
  const shown = marks.filter((mark) => mark.type === 'glyph' && mark.count === 1).length;
  const reasons: Reasons = {
    'Nora’s phone crashed before it had the menu.': hasCrashed('phone') && !end,
    '*. Nora’s phone crashed only later.': (fault) => hasCrashed('phone') && isTrueFault(run, fault),
    'The server crashed, and the phone never repeats a request.': hasCrashed('server') && !end,
    'A message was lost, and the phone never repeats a request.': view.ledger.dropped > 0 && !end,
    'The (delay|faults) added * to her wait.': (wait) =>
      history.some(({ type }) => type === 'command') && (parseMs(wait) < waitMs || isWait(parseMs(wait))),
    'Travel took *, and the server worked for *.': (travel, work) => isWait(parseMs(travel) + parseMs(work)),
  };
  return [
    reasons,
    !widths.every(isToScale) && 'a bar isn’t to the scale of 7 s',
    end ? !isWait(Number(result.numbers.ms)) && 'the result has the wrong wait' : false,
    end ? !isWait(parseMs(bars[0]) + parseMs(bars[1])) && 'the bars don’t add up to the wait' : false,
    !hasCrashed('phone') && checkNumbers({ dishes: shown }),
    !hasCrashed('phone') && (shown === params.dishes) !== Boolean(end) && 'the phone’s menu is wrong',
  ];
};

export default oracle;
