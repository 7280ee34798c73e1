import {
  between,
  cut,
  type Exercise,
  findFirst,
  longPartitions,
  NETWORK_FAULTS,
  range,
  schedule,
  withCalls,
  withEvidence,
} from '../../model/author';

type Post = { text: string };

const IDS = ['a', 'b', 'c', 'd'];

export default {
  title: 'Broadcast a post',
  summary: 'Get every post to every server, however long a partition lasts.',
  difficulty: 'easy',
  task: [
    'Four servers each keep a feed. When a user posts on one server, the post must appear in all four feeds, once in each. The order doesn’t matter, and no two posts have the same text.',
    'The starter code sends each post once, so a single lost message leaves the feeds different for ever.',
  ],
  nodes: IDS.map((id) => ({ id, label: id.toUpperCase(), icon: 'server' })),
  calls: [
    [100, 'a', 'post', { text: 'hello' }],
    [400, 'b', 'post', { text: 'lunch?' }],
    [700, 'a', 'post', { text: 'pizza' }],
    [1000, 'd', 'post', { text: 'at noon' }],
  ],
  extraCalls: [
    ['a', 'post', { text: 'lunch' }],
    ['b', 'post', { text: 'me too' }],
    ['c', 'post', { text: 'on my way' }],
    ['c', 'post', { text: 'here' }],
  ],
  handlers: [{ usage: "node.on('post', ({ text }) => …)", description: 'Called on any server.' }],
  outputs: {
    feed: {
      nodes: IDS,
      label: 'Feed',
      writer: { method: 'add', shape: 'string', description: 'Adds a post to this server’s feed.' },
    },
  },
  faults: NETWORK_FAULTS,
  schedules: [
    ...longPartitions(between(['a', 'b', 'd'], ['c'])),
    withCalls(
      schedule('24 posts during a partition', cut(between(['a'], ['b', 'c', 'd']), 50, 3000)),
      'a',
      'post',
      range(24).map((i) => ({ text: `post ${i}` })),
    ),
    withCalls(
      schedule('60 posts during a partition', cut(between(['a', 'b', 'd'], ['c']), 50, 6500)),
      'a',
      'post',
      range(60).map((i) => ({ text: `post ${i}` })),
    ),
  ],
  safety: {
    'Each post once': {
      description: 'A feed shows only real posts, and none of them twice.',
      findViolation(run) {
        const entries = run.getOutputs<string>('feed');
        return findFirst(entries, (entry, i) => {
          const { node, value, order } = entry;
          const isPosted = run
            .getCalls<Post>()
            .some((call) => call.value.text === value && call.order < order);
          if (!isPosted)
            return withEvidence(`${run.getName(node)} shows “${value}”, which no user had posted.`, entry);
          const isRepeated = entries
            .slice(0, i)
            .some((other) => other.node === node && other.value === value);
          return isRepeated && withEvidence(`${run.getName(node)} shows “${value}” twice.`, entry);
        });
      },
    },
  },
  liveness: {
    'Every feed gets every post': {
      harm: 'lost',
      description: 'Once the faults are over, every feed has every post.',
      findViolation(run) {
        const entries = run.getOutputs<string>('feed');
        return findFirst(run.getCalls<Post>(), ({ value: { text } }) =>
          findFirst(
            IDS,
            (id) =>
              !entries.some(({ node, value }) => node === id && value === text) &&
              `“${text}” never reached the feed of ${run.getName(id)}.`,
          ),
        );
      },
    },
  },
  hints: [
    'A server knows that a post has arrived only if it gets a reply. Use `node.call`, and try again after a timeout.',
    'How many tries are enough? A partition can last longer than any number that you choose.',
    'Retries cause duplicates. Check `feed.list()` before you add a post.',
  ],
  explanation: [
    '“Eventually” is a promise that someone has to keep. Here the first server retries for each peer, without a limit, until that peer has acknowledged the post. Receiving is idempotent, so duplicates do no harm.',
    'Another solution is anti-entropy: every server regularly sends its whole feed to the others. It costs more messages, but also works if the first server never comes back.',
  ],
} satisfies Exercise;
