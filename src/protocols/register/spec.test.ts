import { describe, expect, it } from 'vitest';
import cashMachines from './scenarios/cap';
import sharedShoppingList from './scenarios/eventual';
import twoReplicas from './scenarios/linearizability';
import geoReplicas from './scenarios/pacelc';
import sharedDinnerPlan from './scenarios/vector-clocks';
import { loadRunner } from './spec.fixture';

const load = (system: object) =>
  loadRunner({ name: 'test', title: 'Test', summary: 'Test.', playbackUsPerSecond: 100_000, ...system });

describe('account', async () => {
  const knobs = cashMachines.knobs.map((knob) => (knob.id === 'cut' ? { ...knob, default: 0 } : knob));
  const { run, judge, fault, cut, wipe } = await load({ ...cashMachines, knobs });
  const majority = { policy: 'majority' };
  it.each([
    ['ok: Alice got $60. Bob heard “only $40 left”.', {}, []],
    ['violated: Paid out: $60 + $60 = $120 of $100.', { cut: 1 }, []],
    ['degraded: Alice got $60. Bob got an error.', { ...majority, cut: 1 }, []],
    [
      'degraded: Bob got $60. Alice timed out: outcome unknown. Alice can only ask A, which was down. CAP asks only working replicas to answer.',
      {},
      fault('A', 'crash', 0),
    ],
    [
      'degraded: Nothing was paid out. Alice timed out. Bob got an error. Every withdrawal goes through A, which was down.',
      majority,
      fault('A', 'crash', 0),
    ],
    ['ok: Alice got $60. Bob heard “only $40 left”.', majority, fault('C', 'crash', 0)],
    ['ok: Nothing was paid out. $60 was deducted for Alice.', {}, fault('alice', 'restart', 15)],
    ['ok: Alice got $60. Bob crashed before asking.', {}, fault('bob', 'crash', 0)],
    ['ok: Alice got $60. Bob heard “only $40 left”.', {}, wipe('bob', 0)],
    [
      'violated: Paid out: $60 + $60 = $120 of $100. Replica B lost its disk, so its copy said $100 again.',
      {},
      wipe('B', 100),
    ],
    [
      'violated: $60 was paid out, but every replica says $100.',
      {},
      ['A', 'B', 'C'].flatMap((node) => wipe(node, 500)),
    ],
  ])('%s', (expected, knobs, commands) => expect(run(knobs, commands)).toContain(expected));

  it.each([
    ['available', 'unchecked'],
    ['majority', 'violated'],
  ])('judges availability by the working replicas if A is down: %s', (policy, verdict) => {
    const { status, properties } = judge({ policy }, fault('A', 'crash', 0));
    expect(status).toBe('degraded');
    expect(properties.find(({ property }) => property === 'available')?.verdict).toBe(verdict);
  });

  it.each([
    ['Replica B’s copy still said $100.', { cut: 2 }, []],
    ['Replica B’s copy already said $40.', {}, []],
    ['Replica B lost its disk, so its copy said $100 again.', {}, wipe('B', 100)],
    ['Only the leader can decide, and B got no reply from A in time.', { ...majority, cut: 2 }, []],
    ['Replica A checked the balance with a majority.', majority, []],
    ['Replica A didn’t hear from a majority in time.', { ...majority, cut: 2 }, fault('C', 'crash', 0)],
    ['Replica A approved, but no answer reached Alice in time.', {}, cut('alice', 'A', 45)],
    ['Bob crashed before asking.', {}, fault('bob', 'crash', 0)],
    ['The link B–Bob is cut, and Bob doesn’t retry.', {}, cut('bob', 'B', 0)],
  ])('explains: %s', (why, knobs, commands) => expect(judge(knobs, commands).why).toBe(why));

  it('says only what happened if B crashes during the partition', () => {
    expect(judge({ cut: 2 }, fault('B', 'crash', 15))).toMatchObject({
      status: 'degraded',
      text: 'Alice got $60. Bob timed out: outcome unknown.',
      why: 'Bob can only ask B, which was down. CAP asks only working replicas to answer.',
    });
  });

  it('does not blame the replicas if a client’s own link is cut', () => {
    const { status, properties } = judge({}, cut('bob', 'B', 0));
    expect(status).toBe('degraded');
    expect(properties.find(({ property }) => property === 'available')?.verdict).toBe('unchecked');
  });
});

describe('register', async () => {
  const { run, judge, fault, cut, wipe, invoke } = await load(twoReplicas);
  it.each([
    ['violated: Bob read 0 after the write of 1 had ended.', {}, []],
    ['ok: Bob read 1. A single copy could say that too.', { reads: 'leader' }, []],
    ['ok: Bob read 0. A single copy could say that too.', { 'bob-start': 20 }, []],
    ['degraded: Alice timed out. Bob read 0.', {}, fault('A', 'crash', 0)],
    ['degraded: Bob got an error.', { reads: 'leader' }, cut('A', 'B', 0)],
    ['violated: Bob read 0 after the write of 1 had ended.', {}, invoke('bob', 'read', null, 500)],
    // B misses the first update while it is down, and gets the resent one.
    [
      'ok: Bob read 1.',
      { 'bob-start': 0 },
      [...fault('B', 'restart', 90), ...invoke('bob', 'read', null, 500)],
    ],
    [
      'violated: The write of 1 was confirmed, but no replica has it.',
      { 'bob-start': 0 },
      [...cut('A', 'B', 0), ...wipe('A', 50)],
    ],
  ])('%s', (expected, knobs, commands) => expect(run(knobs, commands)).toContain(expected));

  it.each([
    ['Server B answered from its own copy, which didn’t have the write.', {}, []],
    ['Server B asked A, and Bob waited 200 ms.', { reads: 'leader' }, []],
    ['No write had ended when the read began, so the old value is allowed.', { 'bob-start': 20 }, []],
    ['Server B must ask A, and got no reply in time.', { reads: 'leader' }, cut('A', 'B', 0)],
    ['Bob can only ask B, which was down.', {}, fault('B', 'crash', 0)],
  ])('explains: %s', (why, knobs, commands) => expect(judge(knobs, commands).why).toBe(why));
});

describe('price', async () => {
  const { run, judge, fault, invoke } = await load(geoReplicas);
  const twoAndTwo = { 'write-quorum': 2, 'read-quorum': 2 };
  it.each([
    ['violated: 2 of 2 customers saw the old $10. Leo waited 20 ms.', {}, []],
    ['ok: All customers saw $12 within 100 ms. Leo waited 200 ms.', twoAndTwo, []],
    ['violated: Bob saw the old $10.', {}, fault('york', 'crash', 0)],
    ['degraded: Bob saw $12. Ann got no answer.', twoAndTwo, fault('york', 'crash', 0)],
    ['degraded: Leo got no answer.', { 'write-quorum': 3 }, fault('york', 'crash', 0)],
    ['ok: 1 read saw the old price, but began before “saved”.', twoAndTwo, invoke('ann', 'read', null, 0)],
  ])('%s', (expected, knobs, commands) => expect(run(knobs, commands)).toContain(expected));

  it.each([
    ['R + W is only 2, and Dublin and New York answered without the update.', {}, []],
    ['That was luck: R + W is only 3, but the update arrived in time.', { 'write-quorum': 2 }, []],
    ['R + W is 4, so each read quorum overlaps the write quorum.', twoAndTwo, []],
    [
      'Singapore lacks a quorum: it has no reply from Dublin.',
      { 'write-quorum': 3 },
      fault('dublin', 'crash', 0),
    ],
  ])('explains: %s', (why, knobs, commands) => expect(judge(knobs, commands).why).toBe(why));

  it('names both stale reads, and not the write', () => {
    const { involved, harmed } = judge({});
    for (const subjects of [involved, harmed])
      expect(new Set(subjects.map(({ node }) => node))).toEqual(new Set(['ann', 'bob']));
  });
});

describe('shopping list', async () => {
  const { run, fault, cut, wipe } = await load(sharedShoppingList);
  const joined = { merge: 'siblings' };
  it.each([
    ['violated: Both lists say flour, ham. Missing: cheese.', {}, []],
    ['ok: Both lists say flour, cheese, ham. Nothing is missing.', joined, []],
    ['ok: Both lists say flour, cheese, ham. Nothing is missing.', joined, fault('K', 'restart', 2000)],
    ['degraded: Both lists say flour, ham. Kim got no answer.', {}, cut('kim', 'K', 0)],
    ['violated: The two lists will never agree.', joined, wipe('S', 9000)],
    [
      'degraded: The two lists still differ. Kim’s phone is down, so it can’t sync. Restart Kim’s phone and see.',
      {},
      fault('K', 'crash', 2000),
    ],
    [
      'degraded: The two lists still differ. Kim’s phone can’t reach Sam’s phone. Repair the network and see.',
      joined,
      cut('K', 'S', 2000),
    ],
    [
      'violated: Both lists say flour, ham. Missing: cheese. Kim’s phone lost its disk, and all that it had stored.',
      joined,
      wipe('K', 2000),
    ],
  ])('%s', (expected, knobs, commands) => expect(run(knobs, commands)).toContain(expected));
});

describe('dinner plan', async () => {
  const { run, fault, invoke } = await load(sharedDinnerPlan);
  const vectors = { version: 'siblings' };
  it.each([
    ['violated: The plan is sushi. Pizza is gone, and nobody was told.', {}, []],
    ['violated: The plan is tacos. Pizza and sushi are gone.', {}, invoke('cem', 'choose', 'tacos', 0)],
    ['violated: Pizza is gone, and nobody was told.', {}, fault('C', 'crash', 0)],
    ['ok: The plan is sushi. Bob chose to replace pizza.', { gap: 300 }, []],
    ['ok: All phones show 2 plans: pizza and sushi.', vectors, []],
    [
      'ok: The plan is tacos. Cem chose to replace pizza and sushi.',
      vectors,
      invoke('cem', 'choose', 'tacos', 300),
    ],
    ['degraded: Ann and Bob have pizza and sushi. Cem has no plan.', vectors, fault('C', 'crash', 0)],
    // Bob had seen pizza, so it isn't lost, although he never got his answer.
    [
      'ok: The plan is sushi. Bob chose to replace pizza. Bob crashed',
      { gap: 300 },
      fault('bob', 'crash', 325),
    ],
  ])('%s', (expected, knobs, commands) => expect(run(knobs, commands)).toContain(expected));
});

it('doesn’t call the bank consistent while a second approval is only unseen', async () => {
  const { judge, cut } = await loadRunner(cashMachines);
  const { properties, why } = judge({}, cut('alice', 'A', 60));
  expect(properties.find(({ property }) => property === 'linearizable')?.verdict).toBe('unchecked');
  expect(why).toContain('Both were approved');
});
