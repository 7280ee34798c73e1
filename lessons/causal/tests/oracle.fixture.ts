import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import { splitList } from '#/course/results/run-queries.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const getTextsOf = (posts: unknown) => ((posts ?? []) as { text: string }[]).map(({ text }) => text);

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, marks, getTexts, isDown, isCut, hasLostDisk } = run;
  const screens = history.flatMap((item) =>
    item.type === 'persisted' && item.key === 'screen'
      ? { node: item.node as string, at: item.at, texts: getTextsOf(item.value) }
      : [],
  );
  const findShown = (node: string, text: string) =>
    screens.findIndex((screen) => screen.node === node && screen.texts.at(-1) === text);
  /** A post's causes are what its author's screen showed above it. */
  const getCauses = (text = '') =>
    screens.find(({ texts }) => texts.includes(text))?.texts.slice(0, -1) ?? [];
  const isMisordered = screens.some(({ texts }) =>
    getCauses(texts.at(-1)).some((cause) => !texts.includes(cause)),
  );
  const isDeleted = findShown('Cem', 'Deleted.') >= 0;
  const table = marks.find((mark) => mark.type === 'glyph' && mark.glyph === 'table');

  const phoneErrors = view.nodes.flatMap(({ id, durable, state }) => {
    const shown = getTextsOf(durable.screen);
    const held = getTextsOf((state as { holdback?: unknown } | null)?.holdback);
    const drawn = getTexts(id).filter((text) => /[.?]$/.test(text));
    const isHolding = getTexts(id).some((text) => text.includes('held'));
    const isLacking = getTexts(id).some((text) => text.endsWith('lost'));
    const chat = isHolding || isLacking ? drawn.slice(0, -1) : drawn;
    return [
      (!shown.join().endsWith(chat.join()) || chat.length < Math.min(3, shown.length)) &&
        `${id}’s chat is drawn as “${chat.join(' ')}”`,
      isHolding !== held.length > 0 && `${id}’s phone is wrong about holding a message back`,
      isLacking &&
        (result.status !== 'violated' || shown.includes(drawn.at(-1) ?? '')) &&
        `${id}’s phone hasn’t lost “${drawn.at(-1)}”`,
      isHolding && !held.includes(drawn.at(-1) ?? '') && `${id}’s phone doesn’t hold “${drawn.at(-1)}”`,
    ];
  });

  const isArrivalOrder = params.order === 'arrival';
  const questionShown = findShown('Cem', 'Still used?');
  const getNode = (name: string) => view.nodes.find(({ id }) => id === name);
  const getHeld = (name: string) =>
    getTextsOf((getNode(name)?.state as { holdback?: unknown } | null)?.holdback);
  const reasons: Reasons = {
    '* phones hold messages back until their causes arrive.': (owners) =>
      splitList(owners.replaceAll('’s', '')).every((name) => getHeld(name).length > 0),
    '*’s phone holds “*” back until “*” arrives.': (name, post, cause) =>
      getHeld(name).includes(post) &&
      getTextsOf(getNode(name)?.durable.screen).every((text) => text !== post && text !== cause),
    '*’s phone is down.': isDown,
    'Phones don’t pass messages on, so nothing gets around the cut.': isCut(),
    'His phone had lost the question with its disk.': hasLostDisk('Cem') && questionShown >= 0,
    '“Yes.” overtook the question.': questionShown > findShown('Cem', 'Yes.'),
    'The question hasn’t reached him.': questionShown < 0,
    'The phones show messages on arrival.': isArrivalOrder,
    'Each phone showed a message only after its causes.': !isArrivalOrder && !isMisordered,
    'The question happened to arrive first.': !isMisordered,
    '“*” waited at *’s phone.': (post, name) =>
      !isArrivalOrder &&
      screens.some(
        ({ node, at, texts }, i) =>
          node === name &&
          texts.at(-1) === post &&
          screens[i - 1]?.node === node &&
          screens[i - 1]?.at === at,
      ),
  };
  return [
    reasons,
    ...phoneErrors,
    run.checkViolation('no table in use is deleted', isDeleted),
    (table?.type === 'glyph' && table.count === 0) !== isDeleted && 'the drawing is wrong about the table',
    !hasLostDisk() && run.checkViolation('no reply comes first', isMisordered),
    isArrivalOrder && run.checkNumbers({ released: 0 }),
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) => {
  // A message from someone else follows its author's initial.
  const hasQuestion = texts.join('|').includes('A|Still used?');
  return Boolean(label) === (node === 'Cem' && hasQuestion);
};
