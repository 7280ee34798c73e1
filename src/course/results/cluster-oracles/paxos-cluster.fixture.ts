import { getBallotReasons } from '../common-reasons.fixture';
import type { SceneOracle } from '../scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, marks, getTexts, getEffects } = run;
  const acceptors = view.nodes.filter(({ role }) => role === 'acceptor').map(({ id }) => id);
  const accepted = getEffects<{ n: number; value: string }>('accepted');
  const countAcceptors = (n: number) =>
    new Set(accepted.filter(({ value }) => value.n === n).map(({ node }) => node)).size;
  const chosen = new Set(
    accepted
      .filter(({ value }) => 2 * countAcceptors(value.n) > acceptors.length)
      .map(({ value }) => value.value),
  );
  const chosenText = [...chosen].join(', ');
  const acceptorErrors = acceptors.map((id) => {
    const wipe = history.findLast(
      (item) => item.type === 'crashed' && item.node === id && item.disk === 'lost',
    );
    const last = accepted.findLast(({ node, event }) => node === id && event > (wipe?.event ?? -1))?.value;
    const text = last ? `${last.value} #${last.n}` : 'no value';
    return !getTexts(id).includes(text) && `${id} doesn’t show ${text}`;
  });
  return [
    getBallotReasons(run),
    ...acceptorErrors,
    !marks.some(({ alt }) => alt === `chosen so far: ${chosenText || 'nothing'}`) &&
      'is wrong about what is chosen',
    run.checkViolation('one value is chosen', chosen.size > 1),
  ];
};

export default oracle;
