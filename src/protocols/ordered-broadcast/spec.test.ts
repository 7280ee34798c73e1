import { expect, it } from 'vitest';
import { nodeId } from '#/engine/sim';
import { apply, crash, cut, invoke, restart, runWithFaults } from '../time/run-faults.fixture';
import oldTable from './scenarios/causal';
import quizShow from './scenarios/sequential';
import groupChat from './scenarios/spectrum';

it.each([
  ['degraded: Ben’s buzz is missing on Oslo’s server.', [cut('Oslo', 'Lisbon')]],
  ['degraded: 1 of 2 buzzes got no answer.', [crash('Oslo', 15), restart('Oslo', 35)]],
  ['ok: Both screens showed Ben first. Ann waited 60 ms.', [crash('Oslo', 100)]],
  [
    'violated: Lisbon saw Ben first, and later Ann first.',
    [crash('Lisbon', 25, 'lost'), restart('Lisbon', 30)],
  ],
] as const)('quiz with a sequencer %#: %s', async (line, faults) => {
  expect((await runWithFaults(quizShow, { order: 'last is sequencer' }, faults)).line).toBe(line);
});

it.each([
  ['Oslo', 'Lisbon', 'request', 1],
  ['Lisbon', 'Oslo', 'post', 1],
] as const)('resends what is lost from %s to %s', async (from, to, kind, nth) => {
  const drop = apply(25, { verb: 'drop', message: { from: nodeId(from), to: nodeId(to), kind, nth } });
  const { status, text } = await runWithFaults(quizShow, { order: 'last is sequencer' }, [drop]);
  expect(status).toBe('ok');
  expect(text).toMatch(/^Both screens show Ben first\. Ann waited 5\d\d ms\.$/);
});

it('resends a post that a crashed server had held back, also after a crash of its author', async () => {
  const faults = [crash('Cem', 5000), crash('Bob', 5000), restart('Cem', 5500), restart('Bob', 6000)];
  expect((await runWithFaults(oldTable, { hold: 'causal' }, faults)).status).toBe('ok');
});

it('does not reuse a sequence number after a restart', async () => {
  const faults = [crash('Oslo', 15), restart('Oslo', 16), invoke('Oslo', 17, 'buzz', 'Cem')];
  const { text } = await runWithFaults(quizShow, { order: 'last is sequencer' }, faults);
  expect(text).toBe('1 of 3 buzzes got no answer.');
});

it.each([
  ['violated: Cem saw only “Yes.” and deleted a table in use.', {}, [cut('Ann', 'Cem')]],
  ['degraded: 2 messages are missing on Cem’s phone.', { hold: 'causal' }, [cut('Ann', 'Cem', 1400)]],
  ['degraded: Bob didn’t answer “Still used?”.', {}, [crash('Bob', 3000)]],
  [
    'ok: No answer came before its question. The table is safe.',
    {},
    [crash('Bob', 3000), restart('Bob', 5000)],
  ],
] as const)('conversation %#: %s', async (line, knobs, faults) => {
  expect((await runWithFaults(oldTable, knobs, faults)).line).toBe(line);
});

it.each([
  ['“Yes.” overtook the question.', {}, []],
  ['The question hasn’t reached him.', {}, [cut('Ann', 'Cem')]],
  ['The phones show messages on arrival.', { 'ann-to-cem': 4 }, []],
  ['The question happened to arrive first.', { 'ann-to-cem': 1 }, []],
  ['“Yes.” waited at Cem’s phone.', { hold: 'causal' }, []],
  ['Each phone showed a message only after its causes.', { hold: 'causal', 'ann-to-cem': 1 }, []],
  [
    'Cem’s phone holds “Yes.” back until “Still used?” arrives.',
    { hold: 'causal' },
    [cut('Ann', 'Cem', 1400)],
  ],
  [
    'Ann’s and Cem’s phones hold messages back until their causes arrive.',
    { hold: 'causal' },
    [cut('Ann', 'Cem')],
  ],
  ['Bob’s phone is down.', {}, [crash('Bob', 3000)]],
  ['Phones don’t pass messages on, so nothing gets around the cut.', {}, [cut('Bob', 'Cem', 3000)]],
  [
    'His phone had lost the question with its disk.',
    { 'ann-to-cem': 1 },
    [crash('Cem', 3600, 'lost'), restart('Cem', 3700)],
  ],
] as const)('explains the conversation %#: %s', async (why, knobs, faults) => {
  expect((await runWithFaults(oldTable, knobs, faults)).why).toBe(why);
});

it.each([
  ['ok: No anomaly, but Cem waited 180 ms.', []],
  ['ok: No anomaly, but Cem waited 180 ms.', [crash('Ann', 75, 'lost'), restart('Ann', 76)]],
  ['degraded: 2 of 5 requests got no answer.', [cut('Ann', 'Bob')]],
  ['violated: “Pizza?” was confirmed, but no server has it any more.', [crash('Bob', 400, 'lost')]],
] as const)('chat with one copy %#: %s', async (line, faults) => {
  expect((await runWithFaults(groupChat, { consistency: 'one copy' }, faults)).line).toBe(line);
});

it.each([
  ['one copy', ['ok', 'ok', 'ok']],
  ['first is sequencer', ['ok', 'ok', 'allowed']],
  ['causal', ['ok', 'allowed', 'allowed']],
  ['arrival', ['allowed', 'allowed', 'allowed']],
])('is ok if the chat shows only anomalies that “%s” allows', async (consistency, verdicts) => {
  const { status, harmed, isNeutral, properties } = await runWithFaults(groupChat, { consistency }, []);
  expect({ status, harmed }).toEqual({ status: 'ok', harmed: [] });
  expect(properties.slice(0, 3).map(({ verdict }) => verdict)).toEqual(verdicts);
  expect(isNeutral).toBe(verdicts.includes('allowed'));
});

it.each([
  ['Each screen showed its own player’s buzz before the other buzz arrived.', {}, []],
  ['That was luck: the buzzes didn’t cross.', { gap: 40 }, []],
  ['Ben’s buzz reached the sequencer first.', { order: 'last is sequencer' }, []],
  ['Oslo’s server is cut off from the sequencer.', { order: 'last is sequencer' }, [cut('Oslo', 'Lisbon')]],
  ['Lisbon’s server, the sequencer, is down.', { order: 'last is sequencer' }, [crash('Lisbon', 15)]],
] as const)('explains the quiz %#: %s', async (why, knobs, faults) => {
  expect((await runWithFaults(quizShow, knobs, faults)).why).toBe(why);
});

it.each([
  ['arrival', true, 'Each server shows messages as they arrive.'],
  ['causal', true, 'Causal consistency lets concurrent messages appear in either order.'],
  ['first is sequencer', true, 'Each server answers reads from its own copy, which may lag.'],
  ['one copy', false, 'Every read travels to the only copy, and back.'],
])('explains the chat with “%s”, and is neutral after an anomaly', async (consistency, isNeutral, why) => {
  expect(await runWithFaults(groupChat, { consistency }, [])).toMatchObject({ isNeutral, why });
});

it('is violated by an anomaly that the chosen model forbids', async () => {
  const faults = [crash('Bob', 150, 'lost'), restart('Bob', 151)];
  const { harm, property } = await runWithFaults(groupChat, { consistency: 'one copy' }, faults);
  expect([harm, property]).toEqual(['wrong', 'causal']);
});
