import type { Reasons } from '#/course/results/check-reason.fixture';
import { createCauseCheck } from '#/course/results/common-reasons.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, marks } = run;
  const { getTexts, getEffects, hasEffect, hasCrashed, hasLostDisk } = run;
  const moves = history.flatMap((item) =>
    item.type === 'persisted' && item.key === 'moves' ? [item.value as { key: number; shard: string }] : [],
  );
  const shards = view.nodes.slice(1).map(({ id }) => id);
  const findShards = (video: number) =>
    shards.filter(
      (id) =>
        getTexts(id).includes(String(video)) ||
        marks.some(({ node, alt }) => node === id && alt === `video ${video}`),
    );
  // The scene of a single move has no traffic, and shows no other video.
  const tilesPerVideo = params.shardKey === 'video' && params.comments !== 0 ? 1 : 0;
  const { failed, unanswered } = result.requests;
  const fenced = getEffects('fences')
    .map(({ value }) => value)
    .filter((video) => moves.every(({ key }) => key !== video));
  const isHot = (shard: string) => params.hotPercent !== 0 && hasEffect('rejection', shard);
  const isCause = createCauseCheck(run, {
    'the viral video overloaded * shards': (count) => shards.filter(isHot).length >= Number(count),
    'the viral video overloaded *': isHot,
    'the viral video is still fenced': fenced.some((key) => Number(key) > 12),
    'video * is still fenced': (video) => fenced.includes(Number(video)),
    'a moving video was fenced too long': hasEffect('fences') && unanswered > 0,
    '* crashed': (names) => splitList(names).every(hasCrashed),
    'too many comments arrived at once': hasEffect('rejection'),
    'the app couldn’t reach any shard': shards.every((shard) => run.hasCommand('cut', shard)),
  });
  const reasons: Reasons = {
    'A shard has no replica, so its disk held the only copy.': shards.some(hasLostDisk),
    'The viral video is fenced: its old shard refuses it, and no other has it yet.': fenced.some(
      (key) => Number(key) > 12,
    ),
    'Video * is fenced: its old shard refuses it, and no other has it yet.': (video) =>
      fenced.includes(Number(video)),
    '*. Also, *.': isCause,
    '*, so the app can’t move * (key|video)(|s).': (cause) => isCause(cause) && hasEffect('shardCount'),
    '*. * of them (was|were) saved anyway.': (cause, count) =>
      isCause(cause) &&
      Number(count) ===
        new Set(getEffects<{ id: number }>('comments').map(({ value }) => value.id)).size -
          result.requests.answered,
    '*, and comments can’t go anywhere else.': (cause) => isCause(cause) && unanswered > 0,
    'The viral video is one key, so all of its comments go to one shard.':
      params.parts === 1 && params.hotPercent !== 0,
    'It got * of the viral video’s * parts, which was too much.': (own, all) =>
      Number(own) <= Number(all) && Number(all) === params.parts && hasEffect('rejection'),
    'While the app was down, it took no comments.': hasCrashed('app'),
    '*.': isCause,
  };
  return [
    reasons,
    run.checkNumbers({ moved: moves.length, rejected: failed }),
    ...Array.from(
      { length: 12 },
      (_, i) => findShards(i + 1).length !== tilesPerVideo && `video ${i + 1} has the wrong number of tiles`,
    ),
    ...moves.map(
      ({ key, shard }) => key <= 12 && findShards(key)[0] !== shard && `video ${key} isn’t shown on ${shard}`,
    ),
  ];
};

export default oracle;
