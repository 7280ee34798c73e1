import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { getWriteReasons } from '#/course/results/raft-reasons.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

type Entry = { readonly index: number; readonly term: number; readonly f: string; readonly value: unknown };

const getTerm = (disk: Readonly<Record<string, unknown>>) =>
  (disk['term and vote'] as { currentTerm: number } | undefined)?.currentTerm ?? 0;

/** The bank draws each server's term, and no logs. */
const accountOracle: SceneOracle = (run) => [
  getWriteReasons(run),
  ...run.view.nodes
    .filter(({ role }) => role === 'server')
    .map(({ id, durable }) => {
      const term = getTerm(durable);
      return !run.getTexts(id).includes(`term ${term}`) && `${id} doesn’t show term ${term}`;
    }),
];

const oracle: SceneOracle = (run) => {
  if (run.scene === 'account') return accountOracle(run);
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

  const isApplied = ({ index, term, f }: Entry) =>
    applied.some((entry) => entry.index === index && entry.term === term && entry.f === f);

  /** The five servers have one token per entry. */
  function readGrid(node: string, log: readonly Entry[]) {
    const shown = marks.flatMap((mark) =>
      mark.type === 'token' && mark.node === node && mark.width && mark.text
        ? `${mark.text} ${mark.glyph === 'pizza'} ${mark.look === 'solid'}`
        : [],
    );
    return {
      shown,
      expected: log
        .slice(skipped)
        .map((entry) => `term ${entry.term} ${entry.value === 'pizza'} ${isApplied(entry)}`),
    };
  }

  /** The puzzles leave out a no-op of term 1 that all logs have, and count the entries that have no room. */
  function readRow(node: string, log: readonly Entry[]) {
    const words = marks.flatMap((mark) => {
      if (mark.node !== node || 'tail' in mark) return [];
      if (mark.type === 'glyph') return mark.glyph === 'plate' ? [] : mark.glyph;
      return 'text' in mark && mark.text ? mark.text : [];
    });
    const shown = words.slice(words.findLastIndex((word) => word.startsWith(node)) + 1);
    const lastColumn = run.scene === 'long logs' || run.scene === 'vote' ? 2 : 1;
    const firsts = view.nodes.filter(({ role }) => role === 'server').map((server) => getLog(server)[0]);
    const entries = log.slice(firsts.every((first) => first?.f === 'no-op' && first.term === 1) ? 1 : 0);
    const isSharedTaco = ({ value }: Entry) =>
      value === 'taco' && firsts.every((first) => first?.value === 'taco');
    const hasSecondTerm = view.nodes.some(({ durable }) => getTerm(durable) > 1);
    const cells = entries.map(
      (entry) =>
        `${hasSecondTerm ? `term ${entry.term},` : ''}${entry.value ?? 'no-op'}${isApplied(entry) || isSharedTaco(entry) ? ',tick' : ''}`,
    );
    return {
      shown,
      expected:
        cells.length > lastColumn + 1
          ? [...cells.slice(0, lastColumn), `${cells.length - lastColumn} more`]
          : cells,
    };
  }

  const logErrors = view.nodes
    .filter(({ role }) => role === 'server')
    .map((node) => {
      const { shown, expected } = (run.scene === 'log' ? readGrid : readRow)(node.id, getLog(node));
      return shown.join() !== expected.join() && `the log of ${node.id} shows ${shown}, but is ${expected}`;
    });
  return [
    getWriteReasons(run),
    ...logErrors,
    ...view.nodes.flatMap(({ id, durable }) =>
      getTexts(id)
        .filter((text) => text.startsWith('I voted'))
        .map(
          (text) =>
            !JSON.stringify(durable).includes(`"votedFor":"${text.slice(-2)}"`) && `${id} says “${text}”`,
        ),
    ),
    run.result.text.includes('Bob read it') && readValue !== 'pizza' && 'Bob didn’t read the write',
    // The vote's scene doesn't draw Alice.
    run.scene !== 'vote' &&
      getTexts('alice').includes('saved') !== Boolean(saved) &&
      'Alice is wrong about her answer',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts, marks }) => {
  const hasGlyph = (glyph: string) =>
    marks.some((mark) => mark.type === 'glyph' && mark.node === node && mark.glyph === glyph);
  // In the puzzle with the cook, the bars show who leads.
  if (marks.some((mark) => mark.node === 'bob')) return label.startsWith('leads') === hasGlyph('crown');
  const hasPizza = hasGlyph('pizza');
  // A long log only counts its last entries.
  if (!hasPizza && texts.some((text) => text.endsWith(' more'))) return true;
  return node.startsWith('S') ? (label === 'has pizza') === hasPizza : !label;
};
