import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, getTexts, getEffects, hasEffect, hasCrashed } = run;
  const { signed, hasFourthServer } = params;
  const getDecision = (server: string) =>
    history.flatMap((item) =>
      item.type === 'persisted' && item.node === server && item.key === 'pays' ? [item.value] : [],
    )[0];
  const [paying = '', refusing = ''] = [
    /^((?:[B-D]|, | and )+) pays?[,.]/,
    /((?:[B-D]|, | and )+) do(es)?n’t pay/,
  ].map((pattern) => pattern.exec(result.text)?.[1]);
  const liarCount = new Set(
    getEffects('lies to')
      .filter(({ value }) => value !== 'nobody')
      .map(({ node }) => node),
  ).size;
  const isMasked = Boolean(hasFourthServer) && result.status === 'ok';
  const reasons: Reasons = {
    'Server A gave them different orders, and each obeyed the one that it got.':
      hasEffect('lies to', 'A') && !hasFourthServer && getDecision('B') !== getDecision('C'),
    'Server A was down, and silence counts as “don’t pay”.': hasCrashed('A'),
    '* didn’t hear from * in time.': (name) => Boolean(signed) && getDecision(name) !== undefined,
    '* didn’t hear from * in time, and silence counts as “don’t pay”.': (name) => getDecision(name) === false,
    '* didn’t hear from * in time, and decided without it.': (name) => getDecision(name) !== undefined,
    '* crashed before deciding.': (names) => splitList(names).every(hasCrashed),
    'Two liars are more than these servers can tolerate.': liarCount > 1,
    'The liar can’t forge A’s signature.': Boolean(signed) && liarCount > 0,
    'Two different signed orders prove that A lied.': Boolean(signed) && hasEffect('lies to', 'A'),
    'With three servers, a lie makes a tie, and doesn’t show who lied.': !hasFourthServer && liarCount > 0,
    'The rule for ties happened to fit this liar.': !hasFourthServer && result.status !== 'violated',
    'Two true versions outvote the lie.': isMasked,
    'All three voted on the same three versions.': isMasked,
  };
  return [
    reasons,
    ...view.nodes.flatMap(({ id, durable }) => {
      const texts = getTexts(id);
      const votes = texts.filter((text) => text === 'pay').length;
      const [, claimed] = /^(?:Only )?(\d).* says? pay$/.exec(texts.at(-1) ?? '') ?? [];
      return [
        texts.includes('paid') !== (durable.pays === true) && `is wrong about whether ${id} pays`,
        texts.includes('not paid') !== (durable.pays === false) && `is wrong about whether ${id} refuses`,
        claimed !== undefined && Number(claimed) !== votes && `${id} miscounts its votes`,
        paying.includes(id) && getDecision(id) !== true && `says that ${id} pays`,
        refusing.includes(id) && getDecision(id) !== false && `says that ${id} doesn’t pay`,
      ];
    }),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) =>
  texts.includes('paid') === (label === 'pays') && texts.includes('not paid') === (label === 'doesn’t pay');
