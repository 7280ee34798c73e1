import type { Reasons } from '#/course/results/check-reason.fixture';
import { getMissingLineReasons, isTrueSkew } from '#/course/results/common-reasons.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';
import { formatNumber } from '#/engine/text';

interface Line {
  readonly text: string;
  readonly clock: number;
  readonly time: { readonly l: number; readonly c: number };
}

const format = (us: number) => formatNumber(Math.round(us / 1000)).replace('-', '−');

const oracle: SceneOracle = (run) => {
  const { history, params, marks, hasEffect, hasLostDisk } = run;
  const lines = history.flatMap((item) =>
    item.type === 'persisted' && item.key === 'log' ? (item.value as unknown as Line) : [],
  );
  const isSaved = lines.map(({ time }) => time.l <= Number(params.backupUs));
  const hasOrphan = isSaved.some((saved, i) => saved && isSaved[i - 1] === false);
  const steps = marks
    .filter((mark) => mark.type === 'glyph')
    .filter(({ node, glyph }) => !node && glyph !== 'disk');
  const backup = marks.filter((mark) => mark.type === 'token').find(({ tone }) => tone === 'stored');
  const edgeX = Number(backup?.at[0]) + Number(backup?.width) / 2;
  const hasText = (text: string) => marks.some((mark) => mark.type === 'text' && mark.text === text);
  const stamps = lines.map(({ time: { l, c } }) => `${format(l)}${c > 0 ? ` + ${c}` : ''}`);
  const hasEarlyLine = lines.some(({ time }, i) =>
    lines.slice(0, i).some((earlier) => earlier.time.l > time.l),
  );
  const orderCount = lines.filter(({ text }) => text === 'ordered').length;
  const reasons: Reasons = {
    'A server that loses its disk also loses its logical clock.': hasLostDisk(),
    ...getMissingLineReasons(run, lines.length < Math.max(1, orderCount) * run.view.nodes.length),
    '*, so the effect got the earlier timestamp.': (skew) => hasOrphan && isTrueSkew(run, skew),
    'By luck: an effect has an earlier timestamp than its cause.': hasEarlyLine && !hasOrphan,
    'At each step, the clock was already past the timestamp of the step before.': lines.every(
      ({ clock }, i) => clock >= (lines[i - 1]?.time.l ?? clock),
    ),
    '*’s clock said *, but its hybrid clock said *.': (name, reading, stamp) =>
      hasEffect('log', name) &&
      lines.some(({ clock }, i) => format(clock) === reading && stamps[i] === stamp),
  };
  if (run.scene === 'counter') {
    const rows = ['shop', 'payment'].flatMap((node) => run.getTexts(node));
    const isShown = ({ text, time }: Line) => rows.includes(`${text} ${format(time.l)} + ${time.c}`);
    return [reasons, !hasLostDisk() && !lines.every(isShown) && 'a log lacks a line'];
  }
  return [
    reasons,
    lines.some(({ time, clock }) => time.l !== clock && !hasText(`clock ${format(clock)}`)) &&
      'the clock reading beside a timestamp is missing',
    steps.length !== lines.length && 'a log lacks a line',
    steps.some(({ at: [x] }, i) => (isSaved[i] ? x > edgeX : x < edgeX)) &&
      'the backup shows the wrong lines',
    marks.some((mark) => mark.type === 'arrow' && mark.to[0] < mark.at[0] && mark.tone === 'plain') &&
      'a backward arrow isn’t marked',
    !lines.every(
      ({ text }, i) => hasText(`${text} ${stamps[i]}`) || (hasLostDisk() && hasText(`erased ${stamps[i]}`)),
    ) && 'a timestamp is wrong',
    run.checkViolation('the backup has the cause of every line', hasOrphan),
    run.checkNumbers({ saved: isSaved.filter(Boolean).length }),
  ];
};

export default oracle;
