import assert from 'node:assert/strict';
import { GRPCDeadlineExceededError, GRPCUnavailableError } from 'etcd3';
import { type Experiment, waitFor } from '#/tooling/real/testbed';
import * as majority from './majority-read';
import * as stale from './stale-read';

const CARDS = Array.from({ length: 20 }, (_, i) => `card-${i}`);

export default {
  snippets: ['stale-read.ts', 'majority-read.ts'],
  fault:
    'We cut one of three members off, blocked 20 cards on the other two, and asked the isolated member. The fix got an error for every card.',
  harm: 'blocked cards were accepted',
  async run(testbed, side) {
    const { isBlocked } = side === 'bug' ? stale : majority;
    const [connected, other, isolated] = await testbed.startEtcd();
    const connect = (...members: { url: string }[]) => {
      const etcd = majority.connect(members.map(({ url }) => url));
      testbed.defer(() => etcd.close());
      return etcd;
    };
    await waitFor('an answer before the partition', async () => !(await isBlocked(isolated.etcd, 'card-0')));
    isolated.isolate();
    // The majority may have to elect a leader first.
    for (const card of CARDS)
      await waitFor('a write', () =>
        connected.etcd
          .put(`blocked/${card}`)
          .options({ deadline: Date.now() + 2000 })
          .exec(),
      );
    for (const { etcd } of [connected, other])
      await waitFor('an answer from the majority', () => isBlocked(etcd, 'card-0'));

    const minority = side === 'bug' ? isolated.etcd : connect(isolated);
    const answers = await Promise.all(
      CARDS.map((card) =>
        isBlocked(minority, card).catch((error) => {
          if (error instanceof GRPCDeadlineExceededError || error instanceof GRPCUnavailableError)
            return 'refused';
          // The server may notice the deadline before the client does.
          if (error.message.includes('context deadline exceeded')) return 'refused';
          throw error;
        }),
      ),
    );
    assert(!answers.includes(true), 'The member was not isolated.');

    if (side === 'fix') {
      // A third of these reads try the isolated member first, and must succeed on another.
      const cluster = connect(connected, other, isolated);
      const reads = [...CARDS, ...CARDS].map((card) => isBlocked(cluster, card));
      assert((await Promise.all(reads)).every(Boolean));
      await assert.rejects(isBlocked(cluster, undefined as never), /No card/);
    }
    return { harmed: answers.filter((answer) => answer === false).length, total: CARDS.length };
  },
} satisfies Experiment;
