import { definePuzzles, goal, invoke, ms, not, now, run, say, withoutNodes } from '#/course/author';
import scenario from './scenario';

const [ANN, BEN] = [0, 1];
const [OLD_SHARD, NEW_SHARD] = ['shard0', 'shard1'];
const hasComment = (shard: string, id: number) => now.stores(shard, 'comments', id);
const isAnnLeftBehind = [run.counts('moved', 1), hasComment(OLD_SHARD, ANN), not(hasComment(NEW_SHARD, ANN))];

export default definePuzzles({
  kind: 'break',
  id: 'lose-a-comment',
  replaces: ['grow-and-go-viral'],
  isOptional: true,
  title: 'Lose a comment in a careful move',
  rules:
    'An app is moving a video from <Term name="sharding">Shard</Term> A to Shard B. It has stopped sending comments: Ann’s and Ben’s were the last. It copies the saved comments, and then reads only B. Saving takes 20 ms. Lose only Ann’s confirmed comment. You decide when each message reaches A.',
  concept: 'Fencing the old shard',
  hints: [
    'The app has stopped sending. Has Shard A stopped saving?',
    'The copy has only what is saved at that moment. Wait to let Shard A finish a save.',
  ],
  scenario: { ...withoutNodes(scenario, 'shard2', 'shard3'), scene: 'move' },
  variant: {
    params: { comments: 0, shards: 1, fencesOldShard: false },
    workload: [
      { at: 0, node: 'app', op: { f: 'write', value: ANN } },
      { at: 0, node: 'app', op: { f: 'write', value: BEN } },
      { id: 'copy', at: 0, node: 'app', op: { f: 'copy' } },
    ],
    script: [{ when: { type: 'completed', op: 'copy' }, command: invoke('app', 'switch') }],
  },
  network: { holds: ['comment', 'export'], untilUs: 300 * ms },
  goals: [
    goal('Ann’s is confirmed, but lost', 'Ann lost no confirmed comment', ...isAnnLeftBehind),
    goal('Ben’s is on Shard B', 'Ben’s comment isn’t on Shard B', hasComment(NEW_SHARD, BEN)),
  ],
  explanations: [
    say(
      'Ann’s comment was sent before the move, but saved after the copy. Stopping the senders isn’t enough. The old shard must refuse new writes, finish those it has accepted, and only then make the copy. The app retries refused writes on the new shard.',
    ),
  ],
  deadEnds: [
    say('Ben’s comment wasn’t saved yet, so the copy doesn’t have it.', run.counts('moved', 1)),
    say('Ann’s comment is saved before the copy, so it will move too.', hasComment(OLD_SHARD, ANN)),
    say('Shard A will save Ann’s comment first, so any copy with Ben’s also has hers.'),
  ],
  outcomes: [
    {
      when: [run.counts('lost', 2)],
      decidedBy: [{ type: 'delivered', kind: 'export' }],
      text: 'Ben’s comment was left behind too',
      status: 'violated',
      reaction: { person: 'Ben', mood: 'upset', says: 'Where is my comment?' },
    },
    {
      when: isAnnLeftBehind,
      decidedBy: [{ type: 'delivered', kind: 'export' }],
      text: 'Saved after the copy: Ann’s comment is lost',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'upset', says: 'It said “saved”! Where is it?' },
    },
    {
      when: [run.counts('lost', 1)],
      decidedBy: [{ type: 'delivered', kind: 'export' }],
      text: 'Ben’s comment was left behind, not Ann’s',
      status: 'violated',
      reaction: { person: 'Ben', mood: 'upset', says: 'Where is my comment?' },
    },
    {
      when: [hasComment(NEW_SHARD, ANN), hasComment(NEW_SHARD, BEN)],
      decidedBy: [{ type: 'delivered', kind: 'export' }],
      text: 'Both comments were saved before the copy',
      status: 'ok',
    },
    { when: [run.counts('lost', 0)], text: 'No confirmed comment was lost', status: 'ok' },
  ],
  fix: { variant: { params: { fencesOldShard: true } } },
});
