import { getWriteReasons } from '../raft-reasons.fixture';
import type { SceneOracle } from '../scene-oracle.fixture';

const MAX_SHOWN_ENTRIES = 12;

const getLog = (durable: Readonly<Record<string, unknown>>) =>
  (durable.log ?? []) as readonly { term: number }[];

const oracle: SceneOracle = (run) => {
  const { view, marks, getTexts } = run;
  const skipped = Math.max(0, ...view.nodes.map(({ durable }) => getLog(durable).length - MAX_SHOWN_ENTRIES));
  const serverErrors = view.nodes
    .filter(({ role }) => role === 'server')
    .flatMap(({ id, durable, state }) => {
      const { role } = (state ?? {}) as { role?: string };
      const term = (durable['term and vote'] as { currentTerm: number } | undefined)?.currentTerm ?? 0;
      const ownMarks = marks.filter(({ node }) => node === id);
      const hasCrown = ownMarks.some((mark) => 'glyph' in mark && mark.glyph === 'crown');
      const shownTerms = ownMarks
        .flatMap((mark) => (mark.type === 'token' && mark.text?.split(' ')[0]) || [])
        .join();
      const storedTerms = getLog(durable)
        .slice(skipped)
        .map((entry) => entry.term)
        .join();
      return [
        // A candidate shows its votes instead.
        !role?.endsWith('candidate') &&
          !getTexts(id).includes(`term ${term}`) &&
          `${id} doesn’t show term ${term}`,
        hasCrown !== (role === 'leader') && `the crown of ${id} is wrong`,
        shownTerms !== storedTerms && `the log of ${id} shows ${shownTerms}, but is ${storedTerms}`,
      ];
    });
  return [getWriteReasons(run), ...serverErrors];
};

export default oracle;
