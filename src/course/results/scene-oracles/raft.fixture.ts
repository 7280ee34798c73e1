import type { SceneOracle } from '../scene-oracle.fixture';

const oracle: SceneOracle = ({ history, view, summary, result, marks, getTexts }) => {
  const writes = history.flatMap((item) => (item.type === 'persisted' ? item : []));
  const wins = writes.filter(({ key }) => key === 'leaderships');
  const getTerm = ({ value }: (typeof writes)[number]) => (value as { term: number }).term;

  // A leader writes its term again only when it steps down.
  const crowned = wins.filter(
    (win) =>
      !history
        .slice(history.indexOf(win))
        .some(
          (item) =>
            item.node === win.node &&
            (item.type === 'crashed' || (item.type === 'persisted' && item.key === 'term and vote')),
        ),
  );
  const serverErrors = view.nodes.flatMap(({ id, durable }) => {
    const term = (durable['term and vote'] as { currentTerm: number } | undefined)?.currentTerm ?? 0;
    const hasCrown = marks.some((mark) => mark.node === id && 'glyph' in mark && mark.glyph === 'crown');
    return [
      !getTexts(id).includes(`term ${term}`) && `${id} doesn’t show term ${term}`,
      hasCrown !== crowned.some(({ node }) => node === id) && `the crown of ${id} is wrong`,
    ];
  });
  const running = crowned.filter(({ node }) =>
    view.nodes.some((n) => n.id === node && n.status === 'running'),
  );
  const isTileTrue =
    running.length === 0
      ? summary === 'No leader'
      : running.some((win) =>
          [`${win.node} leads term ${getTerm(win)}`, `${win.node} has no majority`].includes(summary),
        );
  const splitTerm = /split the vote in term (\d+)/.exec(result.why ?? '')?.[1];
  return [
    ...serverErrors,
    !isTileTrue && `the tile says “${summary}”`,
    wins.some((win) => String(getTerm(win)) === splitTerm) && `term ${splitTerm} had a winner`,
  ];
};

export default oracle;
