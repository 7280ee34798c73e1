import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { getWriteReasons } from '#/course/results/raft-reasons.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, marks, getTexts, getEffects, isStopped, isCut, isLossy } = run;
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
  const serverErrors = view.nodes.flatMap(({ id, role, durable }) => {
    if (role !== 'server') return [];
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
  const [, leader, ledTerm] = /^(S\d) leads term (\d+)/.exec(run.result.text) ?? [];
  const wasCandidate = (name: string, term: number) =>
    getEffects<{ currentTerm: number; votedFor: string }>('term and vote', name).some(
      ({ value }) => value.currentTerm === term && value.votedFor === name,
    );
  const reasons: Reasons = {
    '* timed out, and a leader steps down for any higher term.': (names) =>
      wins.length > crowned.length &&
      splitList(names).every((name) =>
        getEffects<{ currentTerm: number; votedFor: string }>('term and vote', name).some(
          ({ value }) => value.votedFor === name && wins.every((win) => getTerm(win) !== value.currentTerm),
        ),
      ),
    'A majority voted for *, and each server has one vote per term.': (name) =>
      running.some(({ node }) => node === name),
    'It hasn’t heard of a higher term, so it still thinks that it leads.': crowned.length > 0,
    'No server can reach a majority, so none can win.':
      2 * view.nodes.filter(({ id }) => isStopped(id) || isCut(id) || isLossy(id)).length > view.nodes.length,
    'No candidate got its votes in time: *.': (fault) => running.length === 0 && isTrueFault(run, fault),
    'The run ended before the next election was won.': running.length === 0,
    '* split the vote in term *.': (names, term) =>
      splitList(names).every((name) => wasCandidate(name, Number(term))) &&
      wins.every((win) => getTerm(win) !== Number(term)),
    'A winner needs a majority of all servers, also counting those that are down.':
      running.length === 0 && view.nodes.some(({ id }) => isStopped(id) || isCut(id) || isLossy(id)),
    'All timeouts are equal, and each server votes for itself.':
      params.electionMinUs === params.electionMaxUs,
  };
  return [
    { ...getWriteReasons(run), ...reasons },
    ...serverErrors,
    leader !== undefined &&
      !running.some((win) => win.node === leader && getTerm(win) === Number(ledTerm)) &&
      `${leader} doesn’t lead term ${ledTerm}`,
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => {
  const isLeading = texts.includes('leader') || texts.includes('old leader');
  return label === (isLeading ? `leads ${texts.find((text) => text.startsWith('term '))}` : '');
};
