import type { SceneOracle } from '../scene-oracle.fixture';

interface Line {
  readonly call: string;
  readonly job: string;
  readonly text: string;
  readonly step: number;
  readonly clock: number;
  readonly number: number;
}

const SERVERS = ['shop', 'payment', 'kitchen', 'door'];

const oracle: SceneOracle = ({ history, view, marks, summary, result }) => {
  const sortKey = view.params.sort as 'clock' | 'number';
  const lines = history
    .flatMap((item) =>
      item.type === 'persisted' && item.key === 'log'
        ? { ...(item.value as unknown as Line), node: item.node as string, at: item.at }
        : [],
    )
    .sort((a, b) => a[sortKey] - b[sortKey] || SERVERS.indexOf(a.node) - SERVERS.indexOf(b.node));
  const isJobCause = (cause: Line, line: Line) => cause.call === line.call && cause.step === line.step - 1;
  const early = lines.filter((line, i) =>
    lines
      .slice(i + 1)
      .some((below) => isJobCause(below, line) || (below.node === line.node && below.number < line.number)),
  );
  const rows = marks
    .flatMap((mark) => (mark.type === 'token' && mark.key?.startsWith('line') ? mark : []))
    .sort((a, b) => a.at[1] - b.at[1]);
  const isListRight =
    rows.length === lines.length &&
    lines.every(({ job, text, number }, i) => {
      const row = rows[i];
      const hasCounter = marks.some(
        (mark) =>
          mark.type === 'token' && !mark.node && mark.at[1] === row?.at[1] && mark.text === `${number}`,
      );
      return row?.glyph === job && [text, 'erased'].includes(row.text ?? '') && hasCounter;
    });
  const arrows = marks.filter((mark) => mark.type === 'arrow');
  const upwards = arrows.filter(({ at, to }) => to[1] < at[1]);
  const absent = marks.filter((mark) => mark.type === 'token' && /missing|erased/.test(mark.text ?? ''));
  const readCount = (pattern: RegExp) => Number(pattern.exec(summary)?.[1] ?? 0);

  const why = result.why ?? '';
  const [, name, amount, direction] = /^(\w+)’s clock was ([\d,]+) ms (slow|fast)/.exec(why) ?? [];
  const offsetUs = Number(amount?.replace(',', '')) * (direction === 'slow' ? -1000 : 1000);
  const gapMs = /([\d,]+) ms apart\.$/.exec(why)?.[1]?.replace(',', '');
  const hasGap = lines.some((line) =>
    lines.some(
      (cause) => isJobCause(cause, line) && Math.abs((line.at - cause.at) / 1000 - Number(gapMs)) <= 1,
    ),
  );
  const hasLostMessage = lines.some(
    (line) => ['shop', 'payment'].includes(line.node) && !lines.some((other) => isJobCause(line, other)),
  );
  return [
    !isListRight && 'the list isn’t the sorted lines',
    upwards.length !== early.length &&
      `${upwards.length} arrows point up, but ${early.length} lines are early`,
    arrows.some((arrow) => (arrow.tone === 'ok') === upwards.includes(arrow)) &&
      'an arrow has the wrong colour',
    readCount(/(\d+) (?:lines? )?too early/) !== early.length &&
      `the tile “${summary}” miscounts early lines`,
    readCount(/(\d+) lines? missing/) !== absent.length && `the tile “${summary}” miscounts missing lines`,
    name !== undefined &&
      !lines.some(
        ({ node, clock, at }) => node === name.toLowerCase() && Math.abs(clock - at - offsetUs) <= 1000,
      ) &&
      `no line shows that “${why}”`,
    gapMs !== undefined && !hasGap && `no cause and effect were ${gapMs} ms apart`,
    why.includes('really') && early.length === 0 && 'explains an early line, but there is none',
    why.includes('agreed') && lines.some(({ clock, at }) => clock !== at) && 'says that the clocks agreed',
    why.includes('lost message') && !hasLostMessage && 'says that a message was lost',
  ];
};

export default oracle;
