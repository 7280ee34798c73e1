import type { Reasons } from '#/course/results/check-reason.fixture';
import { isTrueFault } from '#/course/results/common-reasons.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, summary, result } = run;
  const { getTexts, getEffects, hasEffect, isDelayed, hasCrashed, hasLostDisk } = run;
  const moves = history.flatMap((item) =>
    item.type === 'persisted' && item.key === 'moves' ? [item.value as { key: number; shard: string }] : [],
  );
  const shards = view.nodes.slice(1).map(({ id }) => id);
  const findShards = (video: number) => shards.filter((id) => getTexts(id).includes(String(video)));
  const { failed, unanswered } = result.requests;
  const fenced = getEffects('fences')
    .map(({ value }) => value)
    .filter((video) => moves.every(({ key }) => key !== video));
  const isHot = (shard: string) => params.hotPercent !== 0 && hasEffect('rejection', shard);
  const reasons: Reasons = {
    'A shard has no replica, so its disk held the only copy.': shards.some(hasLostDisk),
    'The viral video is fenced: its old shard refuses it, and no other has it yet.': fenced.some(
      (key) => Number(key) > 12,
    ),
    'Video * is fenced: its old shard refuses it, and no other has it yet.': (video) =>
      fenced.includes(Number(video)),
    'The viral video overloaded *. Also, * answers after the timeout of *.': (shard, slow) =>
      isHot(shard) && isDelayed(slow) && unanswered > 0,
    'The viral video overloaded *. Also, *.': (shard, fault) =>
      isHot(shard) && isTrueFault(run, fault) && unanswered > 0,
    '* answers after the timeout of *. No other shard can stand in.': (name) =>
      isDelayed(name) && unanswered > 0,
    '*. No other shard can stand in.': (fault) => isTrueFault(run, fault) && unanswered > 0,
    'The viral video is one key, so all of its comments go to one shard.':
      params.parts === 1 && params.hotPercent !== 0,
    'It got * of the viral video’s * parts, which was too much.': (own, all) =>
      Number(own) <= Number(all) && Number(all) === params.parts && hasEffect('rejection'),
    'While the app was down, it took no comments.': hasCrashed('app'),
  };
  return [
    reasons,
    summary !== `${failed + unanswered + result.unstarted} failed, ${moves.length} moved` &&
      `the tile says “${summary}”`,
    ...Array.from(
      { length: 12 },
      (_, i) => findShards(i + 1).length !== 1 && `video ${i + 1} isn’t on exactly one shard`,
    ),
    ...moves.map(
      ({ key, shard }) => key <= 12 && findShards(key)[0] !== shard && `video ${key} isn’t shown on ${shard}`,
    ),
  ];
};

export default oracle;
