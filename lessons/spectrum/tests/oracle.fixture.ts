import type { Reasons } from '#/course/results/check-reason.fixture';
import { getOutageReasons } from '#/course/results/common-reasons.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, view, params, result, marks, getTexts } = run;
  const { order } = params;
  const reads = history.flatMap((item) =>
    item.type === 'completed' && typeof item.observation.value === 'string' && item.outcome === 'ok'
      ? { node: item.node, chat: item.observation.value }
      : [],
  );
  const haveDiverged = reads.some((a) =>
    reads.some((b) => !a.chat.startsWith(b.chat) && !b.chat.startsWith(a.chat)),
  );
  const reasons: Reasons = {
    ...getOutageReasons(run),
    'Every read travels to the only copy, and back.': order === 'one copy',
    'Each server shows messages as they arrive.': order === 'arrival' || order === 'eventual',
    'Causal consistency lets concurrent messages appear in either order.': order === 'causal',
    'Each server answers reads from its own copy, which may lag.': order !== 'one copy',
  };
  return [
    reasons,
    ...view.nodes.flatMap(({ id, durable }) => {
      const chat = reads.findLast(({ node }) => node === id)?.chat ?? '';
      const posts = (durable.screen ?? []) as { text: string; author: string; timestamp?: number }[];
      const lines = posts.map(({ timestamp, author, text }) => [timestamp, author, text]);
      const stored = (order === 'eventual' ? lines.toSorted() : lines).map((line) => line.at(-1)).join('');
      const drawn = getTexts(id).filter((text) => /[.?]$/.test(text));
      const goal = marks.find(({ node, alt }) => node === id && alt?.startsWith('chooses'))?.alt?.slice(8);
      return [
        drawn.join('') !== (order === 'one copy' && id !== 'Bob' ? chat : stored) &&
          `${id}’s chat is drawn as “${drawn.join(' ')}”`,
        goal !== undefined &&
          !`${chat}${id === 'Ann' ? 'OK.' : ''}`.toLowerCase().includes(`${goal}?ok.`) &&
          `${id} has no reason to choose ${goal}`,
      ];
    }),
    haveDiverged &&
      result.status === 'ok' &&
      !result.isNeutral &&
      'is green although the chats have diverged',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ label, texts }) => {
  const chat = texts.filter((text) => ['Pizza?', 'Sushi?', 'OK.'].includes(text));
  // The bar begins with the first suggestion.
  return label === (chat.some((text) => text !== 'OK.') ? `${chat[0]} first` : '');
};
