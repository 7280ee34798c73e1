import type { Reasons } from '#/course/results/check-reason.fixture';
import { getOutageReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const getNames = (posts: unknown) => ((posts ?? []) as { text: string }[]).map(({ text }) => text);

const oracle: SceneOracle = (run) => {
  const { history, view, params, getTexts } = run;
  const screens = history.flatMap((item) =>
    item.type === 'persisted' && item.key === 'screen'
      ? { node: item.node, names: getNames(item.value) }
      : [],
  );
  const winners = [...new Set(screens.map(({ names }) => names[0]))];
  const hasSequencer = params.order !== 'arrival';
  const reasons: Reasons = {
    ...getOutageReasons(run),
    'Each screen showed its own player’s buzz before the other buzz arrived.': screens.every(
      ({ node, names }) => names[0] === (node === 'Oslo' ? 'Ann' : 'Ben'),
    ),
    'That was luck: the buzzes didn’t cross.': !hasSequencer && winners.length === 1,
    'Number 2 arrived first, and was held back until number 1 was there.':
      hasSequencer && winners.length === 1,
    '*’s buzz reached the sequencer first.': (name) => hasSequencer && name === winners[0],
  };
  return [
    reasons,
    ...view.nodes.map(({ id, durable }) => {
      const [first] = getNames(durable.screen);
      const drawn = getTexts(id).find((text) => text.endsWith(' wins'));
      return drawn !== (first && `${first} wins`) && `${id} shows “${drawn}”`;
    }),
    run.checkNumbers({ winners: winners.length }),
    run.result.text.startsWith('Both screens') &&
      view.nodes.some(({ durable }) => !durable.screen) &&
      'a screen is empty',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) =>
  label === (texts.find((text) => text.endsWith(' wins')) ?? '');
