import type { SceneOracle } from '../scene-oracle.fixture';

const PHONES = ['Ann', 'Bob', 'Cem'];

const getTextsOf = (posts: unknown) => ((posts ?? []) as { text: string }[]).map(({ text }) => text);

const oracle: SceneOracle = ({ history, view, summary, result, marks, getTexts }) => {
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
  const why = result.why ?? '';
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
      why.includes('phones hold') &&
        why.includes(id) &&
        held.length === 0 &&
        `says that ${id}’s phone holds a message`,
      isHolding && !held.includes(drawn.at(-1) ?? '') && `${id}’s phone doesn’t hold “${drawn.at(-1)}”`,
    ];
  });

  const isArrivalOrder = view.params.order === 'arrival';
  const [, holder, post = '', cause = ''] = /^(\w+)’s phone holds “(.+)” back until “(.+)”/.exec(why) ?? [];
  const [, releasedPost, releaser] = /^“(.+)” waited at (\w+)’s phone/.exec(why) ?? [];
  const holderScreen = getTextsOf(view.nodes.find(({ id }) => id === holder)?.durable.screen);
  const wasShownWithCause = screens.some(
    ({ node, at, texts }, i) =>
      node === releaser &&
      texts.at(-1) === releasedPost &&
      screens[i - 1]?.node === node &&
      screens[i - 1]?.at === at,
  );
  const questionShown = findShown('Cem', 'Still used?');
  return [
    ...phoneErrors,
    (summary === 'table deleted') !== isDeleted && `the tile “${summary}” is wrong about the table`,
    (table?.type === 'glyph' && table.count === 0) !== isDeleted && 'the drawing is wrong about the table',
    !isDeleted &&
      summary.includes('wrong order') !== isMisordered &&
      !history.some((item) => item.type === 'crashed' && item.disk === 'lost') &&
      `the tile “${summary}” is wrong about the order`,
    summary.includes('waited') && isArrivalOrder && 'the tile says that a message waited',
    why.includes('on arrival') && !isArrivalOrder && 'says that phones show messages on arrival',
    why.includes('overtook') && questionShown < findShown('Cem', 'Yes.') && 'says that “Yes.” overtook',
    why.includes('arrive first') && isMisordered && 'says that the question arrived first',
    why.includes('never got') && questionShown >= 0 && 'says that Cem never got the question',
    releaser !== undefined && (isArrivalOrder || !wasShownWithCause) && `“${releasedPost}” didn’t wait`,
    holder !== undefined &&
      (holderScreen.includes(post) || holderScreen.includes(cause)) &&
      `“${post}” doesn’t wait for “${cause}”`,
    why.includes('cut') && !view.links.some(({ cut }) => cut) && 'blames a cut',
    ...PHONES.map(
      (id) =>
        why === `${id}’s phone is down.` &&
        !result.nodesDown.some((node) => node === id) &&
        `says that ${id}’s phone is down`,
    ),
  ];
};

export default oracle;
