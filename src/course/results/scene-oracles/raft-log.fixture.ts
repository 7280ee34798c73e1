import type { Reasons } from '../check-reason.fixture';
import type { SceneOracle } from '../scene-oracle.fixture';

type Entry = { readonly index: number; readonly term: number; readonly f: string };

const oracle: SceneOracle = (run) => {
  const { history, view, params, summary, marks, getTexts } = run;
  const { getEffects, hasEffect, isStopped, isCut, isLossy, hasCrashed } = run;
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
  const skipped = Math.max(0, ...view.nodes.map((node) => getLog(node).length - 4));

  const logErrors = view.nodes.map((node) => {
    const shown = marks.flatMap((mark) =>
      mark.type === 'token' && mark.node === node.id && mark.width && mark.text
        ? `${mark.text} ${mark.glyph === 'pizza'} ${mark.look !== 'outline'}`
        : [],
    );
    const expected = getLog(node)
      .slice(skipped)
      .map(({ index, term, f }) => {
        const isCommitted = applied.some(
          (entry) => entry.index === index && entry.term === term && entry.f === f,
        );
        return `${term} ${f === 'write'} ${isCommitted}`;
      });
    return shown.join() !== expected.join() && `the log of ${node.id} shows ${shown}, but is ${expected}`;
  });
  const isPizzaCommitted = applied.some(({ f }) => f === 'write');
  const servers = view.nodes.filter(({ role }) => role === 'server').map(({ id }) => id);
  const holders = servers.filter((id) =>
    getEffects<Entry | Entry[]>('log', id).some(({ value }) => [value].flat().some(({ f }) => f === 'write')),
  );
  const hasWon = (name: string, term: string) =>
    getEffects<{ term: number }>('leaderships', name).some(({ value }) => value.term === Number(term));
  const isSuccessor = (name: string, term: string) =>
    isPizzaCommitted && holders.some((id) => id === name) && hasWon(name, term);
  const reasons: Reasons = {
    'The voters didn’t compare its log with their own.': params.mutant === 'votes-for-any-log',
    'With (three|four|five) of five servers down, there was no majority.':
      servers.filter(hasCrashed).length > 2,
    'No server can reach a majority.':
      servers.filter((id) => isStopped(id) || isCut(id) || isLossy(id)).length > 2,
    'But at the end, no leader has a majority.': view.nodes.every(
      ({ id, state }) =>
        (state as { role?: string } | null)?.role !== 'leader' ||
        isStopped(id) ||
        isCut(id) ||
        isLossy(id) ||
        servers.filter(isStopped).length > 2,
    ),
    'No leader stored “pizza”.': holders.length === 0,
    '“pizza” was stored, but never committed.': holders.length > 0 && !isPizzaCommitted,
    '“pizza” was never committed, so a new leader could replace it.': holders.length > 0 && !isPizzaCommitted,
    'A majority stored it before * answered.': (name) =>
      isPizzaCommitted && holders.length > 2 && hasEffect('leaderships', name),
    '* lacked it, and didn’t win. * had it, and won term *.': (loser, name, term) =>
      !hasWon(loser, term) && isSuccessor(name, term),
    '* had it, and won term *.': isSuccessor,
  };
  return [
    reasons,
    ...logErrors,
    /^(saved|lost)/.test(summary) !== Boolean(saved) && `the tile “${summary}” is wrong about Alice`,
    getTexts('alice').includes('saved') !== Boolean(saved) && 'Alice is wrong about her answer',
    (read ? !summary.endsWith(`Bob read ${readValue}`) : summary.includes('Bob read')) &&
      `the tile “${summary}” is wrong about Bob`,
  ];
};

export default oracle;
