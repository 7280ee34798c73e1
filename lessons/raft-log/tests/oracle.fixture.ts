import { getWriteReasons } from '#/course/results/raft-reasons.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

type Entry = { readonly index: number; readonly term: number; readonly f: string; readonly value: unknown };

const oracle: SceneOracle = (run) => {
  const { history, view, marks, getTexts } = run;
  const applied = history.flatMap((item) =>
    item.type === 'recorded' && item.record.kind === 'effect' && item.record.name === 'applied'
      ? (item.record.value as { entry: Entry }).entry
      : [],
  );
  const findAnswer = (node: string) =>
    history.flatMap((item) =>
      item.type === 'completed' && item.node === node && item.outcome === 'ok' ? item : [],
    )[0];
  const [saved, read] = [findAnswer('alice'), findAnswer('bob')];
  const readValue = read?.observation.as === 'value' ? read.observation.value : null;
  const getLog = ({ durable }: (typeof view.nodes)[number]) => (durable.log ?? []) as readonly Entry[];
  const skipped = Math.max(0, ...view.nodes.map((node) => getLog(node).length - 3));

  // The puzzles have three servers, and show the last four entries of each.
  const isPuzzle = !view.nodes.some(({ id }) => id === 'S4');

  const logErrors = view.nodes.map((node) => {
    const shown = marks.flatMap((mark) =>
      mark.type === 'token' && mark.node === node.id && mark.width && mark.text
        ? `${mark.text} ${mark.glyph === 'pizza'} ${mark.look === 'solid'}`
        : [],
    );
    const expected = getLog(node)
      .slice(isPuzzle ? -4 : skipped)
      .map(({ index, term, f, value }) => {
        const isCommitted = applied.some(
          (entry) => entry.index === index && entry.term === term && entry.f === f,
        );
        return `${isPuzzle && f === 'no-op' ? 'no-op, ' : ''}term ${term} ${value === 'pizza'} ${isCommitted}`;
      });
    return shown.join() !== expected.join() && `the log of ${node.id} shows ${shown}, but is ${expected}`;
  });
  return [
    getWriteReasons(run),
    ...logErrors,
    run.result.text.includes('Bob read it') && readValue !== 'pizza' && 'Bob didn’t read the write',
    getTexts('alice').includes('saved') !== Boolean(saved) && 'Alice is wrong about her answer',
  ];
};

export default oracle;
