import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

type Stored = { readonly tags: readonly string[]; readonly removed: readonly string[] };

const getNames = (tags: readonly string[]) => [...new Set(tags.map((tag) => String(tag.split(' ')[0])))];

const oracle: SceneOracle = (run) => {
  const { history, view, params, getTexts, isDown, isPaused, isCut, hasLostDisk } = run;
  const phones = view.nodes.map(({ id, durable }) => {
    const { tags = [], removed = [] } = (durable.list ?? {}) as Partial<Stored>;
    return { id, items: getNames(tags), deleted: getNames(removed), texts: getTexts(id) };
  });
  const isAgreed = new Set(phones.map(({ items }) => items.join())).size === 1;
  const hasDeleted = (node: string) =>
    history.some((item) => item.type === 'invoked' && item.node === node && item.f === 'remove');
  const isListed = (item: string) => phones.some(({ items }) => items.includes(item));
  const reasons: Reasons = {
    '*’s phone lost its disk, and all that it had stored.': hasLostDisk,
    '*’s phone is down, so it can’t sync.': isDown,
    '*’s phone is paused, so it can’t sync.': isPaused,
    '*’s phone can’t reach *’s phone.': isCut,
    'A whole list wins by its timestamp, and that list still had *.': (item) =>
      params.merge === 'last writer wins' &&
      history.some((call) => call.type === 'invoked' && call.f === 'remove' && call.value === item),
    'A whole list wins by its timestamp, and that list had no *.': (item) =>
      params.merge === 'last writer wins' && phones.some(({ items }) => !items.includes(item)),
    'A union can’t tell a deleted item from an item that is new.': params.merge === 'grow-only set',
    'The tombstone had been erased, so an old copy looked new.': params.keepsTombstones === false,
    'This * has another tag, which no tombstone names.': isListed,
    'A tombstone says that the * was deleted, so no merge brings it back.': (item) => !isListed(item),
  };
  return [
    reasons,
    ...phones.flatMap(({ id, items, deleted, texts }) => [
      !items.every((item) => texts.includes(item)) && `${id} hides an item`,
      texts.some((text) => text.startsWith('−') && !deleted.includes(text.slice(1))) &&
        `${id} has no such tombstone`,
      texts.includes('is back') && !hasDeleted(id) && `${id} deleted nothing`,
    ]),
    run.result.text.startsWith('Both lists') && !isAgreed && 'the lists differ',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => {
  const index = texts.indexOf('cheese');
  return label === (index < 0 || texts[index + 1] === 'was back' ? 'no cheese' : 'cheese');
};
