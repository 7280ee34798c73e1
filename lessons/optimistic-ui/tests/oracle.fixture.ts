import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

const oracle: SceneOracle = (run) => {
  const { history, params, getTexts, hasEffect, hasCrashed, hasLostDisk } = run;
  const isPost = (item: (typeof history)[number]) => item.type === 'persisted' && item.key === 'ledger';
  const wipe = history.findLastIndex(
    (item) => item.type === 'crashed' && item.node === 'server' && item.disk === 'lost',
  );
  const posts = history.slice(wipe + 1).filter(isPost).length;
  const timeout = history.findIndex((item) => item.type === 'completed' && item.observation.as === 'timeout');
  const hasAnswer = history.some(
    (item) =>
      (item.type === 'completed' || item.type === 'late') && item.node === 'phone' && item.outcome === 'ok',
  );
  const [, label] = /^Your phone says “(.*?)”/.exec(run.result.text) ?? [];
  const drawn = getTexts('server').filter((text) => /^(Happy|Comment)/.test(text)).length;
  const firstPost = history.findIndex(isPost);
  const reasons: Reasons = {
    'Your phone crashed before you could post.':
      hasCrashed('phone') && !history.some((item) => item.type === 'invoked' && item.node === 'phone'),
    'The server got the comment again, and doesn’t check for repeats.': history.filter(isPost).length > 1,
    'The server lost its disk.': hasLostDisk('server'),
    'The server refused a repeat of a comment that it had posted.':
      firstPost >= 0 && hasEffect('order misdirected'),
    'The server accepts no new comments, and has said so.': hasEffect('order misdirected'),
    'The server had posted it, and your phone took silence for failure.':
      firstPost >= 0 && firstPost < timeout,
    'The server posted the comment after your phone had given up.': timeout >= 0 && firstPost > timeout,
    'Your phone crashed, and forgot the comment.': hasCrashed('phone'),
    'That was a lucky guess: your phone only knows that no answer came in time.': posts === 0 && timeout >= 0,
    'No answer has come, and “sending” claims nothing more.': !hasAnswer,
    'Your phone tried (twice|* times), and said “sending” until the server answered.':
      params.sends !== 'once' && hasAnswer && timeout < 0,
  };
  return [
    reasons,
    run.checkNumbers({ shown: posts }),
    drawn !== Math.min(3, posts) && `friends see ${drawn} comments instead of ${posts}`,
    label !== undefined &&
      !getTexts('phone').includes(label) &&
      'the result and the phone have different labels',
    label === 'sent' && !hasAnswer && 'says “sent” without an answer',
    label === 'not sent' && timeout < 0 && 'says “not sent” without a timeout',
  ];
};

export default oracle;

export const laneOracle: LaneOracle = ({ node, label, texts }) => {
  if (node === 'server') return label === (texts.includes('Happy birthday') ? 'friends see it' : '');
  const status = texts.find((text) => ['sending', 'sent', 'not sent'].includes(text));
  return label === (status ? `“${status}”` : '');
};
