import { claim, numbers, run } from '#/author';
import * as world from './worlds';

export default [
  claim.run('old-without-a-fault', world.fast, {
    text: 'No message is lost and no server fails, and two of two customers see an old price.',
    checks: [run.counts('old', 2), run.has({ type: 'dropped' }, 0), run.breaks('linearizable')],
  }),
  claim.threshold('overlap', {
    text: 'If messages to New York are slow, saving to 2 copies and reading 2 shows everybody the new price. Reading only 1 doesn’t.',
    knob: 'look',
    from: 1,
    to: 3,
    step: 1,
    check: run.counts('old', 0),
    rows: [
      { label: 'Saved to 1 copy', variant: world.slowly(1, 1), holdsFrom: 3 },
      { label: 'Saved to 2 copies', variant: world.slowly(2, 1), holdsFrom: 2 },
    ],
  }),
  claim.run('both-two', world.two, {
    text: 'If saving and reading each wait for two copies, Leo waits for 200 ms, and Ann for 100 ms.',
    checks: numbers({ saved: 200, looked: 100, old: 0 }),
  }),
];
