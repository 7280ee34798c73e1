import type { Reasons } from '#/course/results/check-reason.fixture';
import { getMissingLineReasons, isTrueSkew } from '#/course/results/common-reasons.fixture';
import { isAbout } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

interface Line {
  readonly call: string;
  readonly job: string;
  readonly text: string;
  readonly step: number;
  readonly clock: number;
  readonly number: number;
}

const SERVERS = ['shop', 'payment', 'kitchen', 'door'];

const oracle: SceneOracle = (run) => {
  const { history, params, marks, hasLostDisk, hasCommand } = run;
  const sortKey = params.sort as 'clock' | 'number';
  const lines = history
    .flatMap((item, index) =>
      item.type === 'persisted' && item.key === 'log'
        ? { ...(item.value as unknown as Line), node: item.node as string, at: item.at, index }
        : [],
    )
    .sort((a, b) => a[sortKey] - b[sortKey] || SERVERS.indexOf(a.node) - SERVERS.indexOf(b.node));
  const isJobCause = (cause: Line, line: Line) => cause.call === line.call && cause.step === line.step - 1;
  const early = lines.filter((line, i) =>
    lines
      .slice(i + 1)
      .some((below) => isJobCause(below, line) || (below.node === line.node && below.index < line.index)),
  );
  const rows = marks
    .flatMap((mark) => (mark.type === 'token' && mark.key?.startsWith('line') ? mark : []))
    .sort((a, b) => a.at[1] - b.at[1]);
  const isListRight =
    rows.length === lines.length &&
    lines.every(({ job, text, number, clock }, i) => {
      const stamp = `${sortKey === 'number' ? number : Math.round(clock / 1000)}`.replace('-', '−');
      const row = rows[i];
      const hasStamp = marks.some(
        (mark) => mark.type === 'text' && !mark.node && mark.at[1] === row?.at[1] && mark.text === stamp,
      );
      return row?.glyph === job && [text, 'erased'].includes(row.text ?? '') && hasStamp;
    });
  const arrows = marks.filter((mark) => mark.type === 'arrow');
  const upwards = arrows.filter(({ at, to }) => to[1] < at[1]);
  const getNumberAt = (y: number) => lines[rows.findIndex(({ at }) => at[1] === y)]?.number;
  const ties = arrows.filter(
    ({ at, to }) => sortKey === 'number' && getNumberAt(at[1]) === getNumberAt(to[1]),
  );
  const absent = marks.filter((mark) => mark.type === 'token' && /missing|erased/.test(mark.text ?? ''));

  const hasLostMessage = lines.some(
    (line) => ['shop', 'payment'].includes(line.node) && !lines.some((other) => isJobCause(line, other)),
  );
  const isGap = (gap: string) =>
    lines.some((line) => lines.some((cause) => isJobCause(cause, line) && isAbout(gap, line.at - cause.at)));
  const reasons: Reasons = {
    'A server that loses its disk also loses its logical clock.': hasLostDisk(),
    ...getMissingLineReasons(run, hasLostMessage),
    '*’s clock was set back.': (name) => hasCommand('clock', name) && early.length > 0,
    '*, and the events were really * apart.': (skew, gap) =>
      isTrueSkew(run, skew) && isGap(gap) && early.length > 0,
    '*, but the lines were * apart.': (skew, gap) =>
      isTrueSkew(run, skew) && isGap(gap) && early.length === 0,
    'Each server counted on from the number that it received.': sortKey === 'number' && early.length === 0,
    'All clocks agreed.': lines.every(({ clock, at }) => clock === at),
  };
  return [
    reasons,
    !isListRight && 'the list isn’t the sorted lines',
    upwards.length !== early.length &&
      `${upwards.length} arrows point up, but ${early.length} lines are early`,
    arrows.some((arrow) => (arrow.tone === 'ok') === [...upwards, ...ties].includes(arrow)) &&
      'an arrow has the wrong colour',
    run.checkNumbers({ lines: lines.length, misplaced: early.length }),
    absent.length > 0 && run.result.status === 'ok' && 'is ok, but a line is missing',
  ];
};

export default oracle;
