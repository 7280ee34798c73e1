import { crash, cut, ms, restart, run } from '#/course/author';
import { control, type PictureRun, picture } from '#/course/author/pictures';
import { aliceWrites, aroundS1, readLogs, steadyLinks } from '../picture-parts';

export { savedVote } from '../../../../../../../lessons/raft/pictures';

const SAVE = "node.disk.set('log', log);";
const REPLY = "node.send(leader, 'appended', ok);";

const isConfirmed = (facts: PictureRun) => facts.find({ type: 'sent', from: 'S1', kind: 'answer' }) !== null;
const hasPizza = (facts: PictureRun) =>
  readLogs(facts.finished.view, 'command').some(
    ({ label, entries }) => label === 'S2' && entries.some((entry) => entry?.text.includes('pizza')),
  );

export const savedEntry = picture.crashPoint({
  extraScenario: 'raft-three',
  controls: { order: control.choice('S2 first', { replies: 'replies', saves: 'saves' }, 'replies') },
  code: ({ order }) => (order === 'saves' ? [SAVE, REPLY] : [REPLY, SAVE]),
  start: 1,
  after: 'S2 restarts, and S1 is cut off',
  // Only S2 gets the entry. Its handler first restarts the election timer, which is an effect too.
  variant: ({ order, gap }) => ({
    rules: steadyLinks,
    params: { mutant: order === 'saves' ? 'none' : 'replies-before-persisting', retriesWrites: false },
    workload: [aliceWrites],
    script: [
      { at: 305 * ms, command: cut([{ from: 'S1', to: 'S3' }]) },
      { at: 305 * ms, command: crash('S2', { on: 'AppendEntries', afterEffect: gap + 1 }) },
      { at: 335 * ms, command: cut(aroundS1) },
      { at: 340 * ms, command: restart('S2') },
    ],
  }),
  properties: ['an acknowledged write is kept', 'leader completeness'],
  cards: (facts) => [
    {
      icon: 'user',
      title: 'Alice',
      lists: [
        {
          label: 'writes “pizza”',
          tokens: [
            isConfirmed(facts) ? { text: 'confirmed', tone: 'ok' } : { text: 'no answer', tone: 'waiting' },
          ],
        },
      ],
    },
    {
      icon: 'server',
      title: 'S2 and S3',
      lists: [
        {
          label: 'under a new leader',
          tokens: [
            hasPizza(facts)
              ? { text: 'pizza', tone: 'stored' }
              : { text: 'no pizza', look: 'hole', tone: facts.status === 'violated' ? 'harm' : 'plain' },
          ],
        },
      ],
    },
  ],
  verdict(facts) {
    if (!isConfirmed(facts))
      return ['No promise is broken.', 'S1 got no reply, so the write may take effect or not.'];
    return hasPizza(facts)
      ? ['The confirmed write survives.', 'S2 finds the entry on its disk.']
      : ['A confirmed write is lost.', 'S1 counted a copy that was only in S2’s memory.'];
  },
  caption:
    'Drag the crash. S2 is the only follower that gets the entry. If it saves first, no position loses a confirmed write.',
  checks: [
    { at: { order: 'replies', gap: 1 }, expect: [run.endsWith('write', 'ok'), run.hasStatus('violated')] },
    { at: { order: 'saves' }, expect: [run.hasStatus('ok')] },
    { at: { order: 'saves', gap: 2 }, expect: [run.endsWith('write', 'ok')] },
  ],
});
