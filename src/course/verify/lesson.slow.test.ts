import { describe, expect, it } from 'vitest';
import type { ProtocolModule } from '#/engine/contracts';
import { defineLabels } from '#/engine/contracts/labels';
import { loadProtocol } from '#/protocols/load-protocol';
import call from '#/protocols/rpc/scenarios/call';
import { modifyLesson, noFaults, requestLost, type SmallLesson, smallLesson } from '../small-lesson.fixture';
import { verifyLesson } from './lesson';
import type { ItemResult, VerificationStatus } from './verification-result';

const rpc = await loadProtocol('rpc');

// biome-ignore lint/suspicious/noExplicitAny: The tests deliberately build invalid lessons.
type Untyped = any;

const verify = (lesson: SmallLesson, module: ProtocolModule = rpc) => verifyLesson('small', lesson, module);

function expectResult(
  results: readonly ItemResult[],
  kind: ItemResult['kind'],
  id: string,
  status: VerificationStatus,
  detail: RegExp,
) {
  const match = results.find((v) => v.kind === kind && v.id === id);
  expect(match, `${kind} ${id} among ${results.map((v) => v.detail).join('\n')}`).toMatchObject({
    lesson: 'small',
    verdict: status,
  });
  expect(match?.detail).toMatch(detail);
}

it('returns one passing result per item of a valid lesson', () => {
  const results = verify(smallLesson);
  expect(results.filter((v) => v.verdict !== 'passed')).toEqual([]);
  expect(results.map((v) => `${v.kind} ${v.id}`)).toEqual([
    'schema lesson',
    'replay twice',
    'replay seek',
    'replay steps',
    'replay scripts',
    'replay checks',
    'replay results',
    'claim lost',
    'claim proof',
    'claim twice',
    'claim retried',
    'quiz count',
    'quiz which',
    'quiz review',
  ]);
});

describe('extra scenario', () => {
  const createLesson = (atMost: number) =>
    modifyLesson((l: Untyped) => {
      l.extraScenarios = [call];
      l.claims[0] = {
        id: 'there',
        text: 'A claim about the extra scenario.',
        kind: 'run',
        extraScenario: 'call',
        variant: {},
        checks: [{ count: { type: 'started' }, atMost }],
      };
    });
  const verifyWithLimit = (atMost: number) => verifyLesson('small', createLesson(atMost), rpc);
  it('is used for the claims that name it', () => {
    expectResult(verifyWithLimit(9), 'claim', 'there', 'passed', /Checked in this run/);
    expectResult(verifyWithLimit(0), 'claim', 'there', 'failed', /Actual: (?:once|twice|\d+ times)/);
    expectResult(verifyWithLimit(9), 'replay', 'twice on call', 'passed', /1 variants/);
  });
});

it('reports the exploration coverage', () => {
  expectResult(verify(smallLesson), 'claim', 'proof', 'passed', /all \d+ states, up to \d+ steps deep/);
});

const schemaCases: [string, (lesson: Untyped) => void, RegExp][] = [
  ['an unknown field', (l) => (l.scenario.colour = 'red'), /no member called colour/],
  ['an unknown entry type', (l) => (l.claims[0].checks[1].count.type = 'dropd'), /claims\.0\.checks/],
  ['no hints', (l) => (l.quiz[0].hints = []), /quiz\.0\.hints: must be at least 1 item/],
  ['a duplicate node id', (l) => (l.scenario.nodes[1].id = 'browser'), /Two nodes are called browser/],
  ['a link to an unknown node', (l) => (l.scenario.links[0].between[1] = 'bank'), /not a node/],
  ['an unknown role', (l) => (l.scenario.nodes[0].role = 'king'), /no role king/],
  ['an unknown property in checks', (l) => l.scenario.checks.push('luck'), /no property "luck"/],
  [
    'a knob default out of range',
    (l) => (l.scenario.knobs[0].default = 9),
    /retries is a whole number from 0 to 3/,
  ],
  [
    'a knob for an unknown parameter',
    (l) => (l.scenario.knobs[0].bind.param = 'tries'),
    /no parameter tries/,
  ],
  [
    'an action on an unknown link',
    (l) => (l.scenario.actions[0].command.links[0].to = 'x'),
    /no node called x/,
  ],
  [
    'a label for an unknown message kind',
    (l) => Object.assign(l.scenario, { kinds: { reciept: { noun: 'bill' } } }),
    /no message called reciept/,
  ],
  [
    'a workload on an unknown node',
    (l) => (l.scenario.workload[0].node = 'phone'),
    /phone, which is not a node/,
  ],
  ['a duplicate claim id', (l) => (l.claims[1].id = 'lost'), /Two claims are called lost/],
  ['a duplicate option id', (l) => (l.quiz[0].options[1].id = 'none'), /Two options of count/],
  [
    'a scenario that is not named as its lesson',
    (l) => (l.scenario.name = 'attic'),
    /Name the scenario small/,
  ],
  [
    'a claim on an unlisted extra scenario',
    (l) => (l.claims[0].extraScenario = 'attic'),
    /lost uses attic, which is not in extraScenarios/,
  ],
  [
    'a question in both the quiz and the final test',
    (l) => (l.finalQuestion = l.quiz[0]),
    /Two questions are called count/,
  ],
];

describe('invalid lesson data', () => {
  it.each(schemaCases)('%s', (_, change, detail) => {
    const results = verify(modifyLesson(change));
    expectResult(results, 'schema', 'lesson', 'failed', detail);
  });
});

it.each<[string, (lesson: Untyped) => void]>([
  ['a malformed question', (l) => delete l.quiz[0].hints],
  ['two questions with one id', (l) => (l.finalQuestion = l.quiz[0])],
])('reports a false claim together with %s', (_, change) => {
  const results = verify(
    modifyLesson((l: Untyped) => {
      change(l);
      l.claims[0].variant = noFaults;
    }),
  );
  const failures = results.filter(({ verdict }) => verdict !== 'passed');
  expect(failures.map(({ kind, id }) => `${kind} ${id}`)).toEqual(['schema lesson', 'claim lost']);
});

it('simulates nothing with an invalid scenario, and says so', () => {
  const results = verify(modifyLesson((l: Untyped) => (l.scenario.workload[0].node = 'phone')));
  expect(results).toMatchObject([
    { kind: 'schema', detail: expect.stringContaining('Nothing is simulated') },
  ]);
});

const contentCases: [string, (lesson: Untyped) => void, ItemResult['kind'], string, RegExp][] = [
  // Replay.
  [
    'a command for a message that is never sent',
    (l) => (l.claims[0].variant.script[0].command.message.nth = 7),
    'replay',
    'scripts',
    /lost: a command of its script is rejected/,
  ],
  [
    'a script that waits for an event that never occurs',
    (l) => (l.claims[0].variant.script[0].when.nth = 99),
    'replay',
    'scripts',
    /lost: 1 of 1 commands of its script are never triggered/,
  ],
  [
    'a variant that violates a property',
    (l) => l.scenario.checks.push('charged at most once'),
    'replay',
    'checks',
    /retried: "charged at most once" should hold.*remove it from the scenario's checks, or limit it/s,
  ],
  [
    'a knob value out of range',
    (l) => (l.claims[3].variant.knobs.retries = 12),
    'claim',
    'retried',
    /retries is a whole number from 0 to 3/,
  ],
  // Claims.
  [
    'a wrong outcome',
    (l) => (l.claims[0].variant = noFaults),
    'claim',
    'lost',
    /Actual: charges 1, response “receipt”/,
  ],
  ['a wrong count', (l) => (l.claims[0].checks[1].is = 2), 'claim', 'lost', /twice\. Actual: once/],
  [
    'a property that some schedule breaks',
    (l) => (l.claims[2].holds = true),
    'claim',
    'twice',
    /It fails in \d+ of \d+ ways the run can end; first: browser begins a call; /,
  ],
  [
    'a violation that no schedule shows',
    (l) => (l.claims[1].holds = false),
    'claim',
    'proof',
    /“.+” holds in all \d+ ways the run can end/,
  ],
  ['an unknown property', (l) => (l.claims[1].property = 'luck'), 'claim', 'proof', /no property "luck"/],
  // Questions.
  [
    'a variant that changes the answer',
    (l) => (l.quiz[0].variant = requestLost),
    'quiz',
    'count',
    /once is wrong, but has no counterfactual/,
  ],
  [
    'two right options',
    (l) => (l.quiz[0].options[0].checks = [{ count: { type: 'dropped' }, is: 1 }]),
    'quiz',
    'count',
    /the correct ones are: none and once/,
  ],
  ['no right option', (l) => l.quiz[0].options.splice(1, 1), 'quiz', 'count', /the correct ones are: none/],
  [
    'a wrong option that is also wrong in its counterfactual',
    (l) => (l.quiz[0].options[0].counterfactual.variant = noFaults),
    'quiz',
    'count',
    /none is not right in its counterfactual either.*1 in ledger/,
  ],
  [
    'a wrong option without a counterfactual',
    (l) => delete l.quiz[0].options[0].counterfactual,
    'quiz',
    'count',
    /none is wrong, but has no counterfactual/,
  ],
  [
    'a false claim that no counterfactual exists',
    (l) => (l.quiz[0].options[0].counterfactual = { none: 'No variant does that.' }),
    'quiz',
    'count',
    /is right in one of the lesson's/,
  ],
  [
    'a right option with a counterfactual',
    (l) => (l.quiz[0].options[1].counterfactual = { none: 'Never.' }),
    'quiz',
    'count',
    /once is right, but has a counterfactual/,
  ],
];

describe('incorrect lesson content', () => {
  it.each(contentCases)('%s', (_, change, kind, id, detail) => {
    expectResult(verify(modifyLesson(change)), kind, id, 'failed', detail);
  });
});

it.each<[string, 'count' | 'which' | 'review', (question: Untyped) => void, RegExp]>([
  ['no pause', 'count', (q) => delete q.pauseBefore, /Give the question a pauseBefore/],
  [
    'a pause that never comes',
    'count',
    (q) => (q.twin.pauseBefore = { type: 'crashed' }),
    /twin a pauseBefore/,
  ],
  ['a wrong twin key', 'count', (q) => (q.twin.key = 'none'), /in its run are: one/],
  [
    'a twin that asks a rightIf',
    'count',
    (q) => (q.twin.variant = q.options[2].counterfactual.variant),
    /rightIf of twice shows/,
  ],
  [
    'a twin that disguises a rightIf',
    'count',
    (q) => (q.twin.variant = { ...q.variant, knobs: { retries: 3 } }),
    /rightIf of twice shows/,
  ],
  ['a repeated id in its twin', 'count', (q) => (q.twin.options[0].id = 'one'), /its own id/],
  ['an unchanged run', 'count', (q) => (q.twin.variant = q.variant), /question's own run/],
  ['a silent change', 'count', (q) => delete q.twin.changes, /twin changes retries and script/],
  ['a false list of changes', 'count', (q) => (q.twin.changes = ['work']), /twin changes retries and script/],
  [
    'a silent change in a rightIf',
    'count',
    (q) => (q.options[0].counterfactual.variant.seed = 7),
    /none changes script and seed/,
  ],
  ['two options', 'count', (q) => q.options.shift(), /three or four options/],
  [
    'a long option',
    'count',
    (q) => (q.options[0].text = 'x'.repeat(41)),
    /option none of the question from 41 to 40/,
  ],
  ['a false no', 'which', (q) => (q.items[0].isYes = false), /request-lost is marked no/],
  ['a false yes', 'which', (q) => (q.items[1].isYes = true), /calm is marked yes/],
  ['failing checks', 'which', (q) => (q.items[0].checks = [{ facts: { charges: 1 } }]), /checks fail/],
  ['an unverified run', 'which', (q) => delete q.node, /Nothing verifies the run of calm/],
  ['no right option', 'review', (q) => (q.options[0].isCorrect = false), /ones are: none/],
  ['two right options', 'review', (q) => (q.options[1].isCorrect = true), /twice and slow/],
  ['a wide exhibit', 'review', (q) => (q.exhibit.text = 'x'.repeat(61)), /line 1 of the exhibit from 61/],
])('rejects a question with %s', (_, id, change, detail) => {
  const lesson = modifyLesson(({ quiz }) => change(quiz.find((question) => question.id === id)));
  expectResult(verify(lesson), 'quiz', id, 'failed', detail);
});

it('verifies the final test’s question, and accepts a question without a twin', () => {
  const lesson = modifyLesson((l: Untyped) => {
    l.finalQuestion = l.quiz.shift();
    delete l.finalQuestion.twin;
  });
  expectResult(verify(lesson), 'quiz', 'count', 'passed', /^once is right\.$/);
});

describe('exhausted exploration budget', () => {
  const limitDepth = (l: Untyped) => (l.scenario.explore.depth = 3);
  it.each([
    ['claim', 'proof', /no violation so far/],
    ['claim', 'twice', /no violation so far/],
  ] as const)('makes %s %s unknown', (kind, id, detail) => {
    expectResult(verify(modifyLesson(limitDepth)), kind, id, 'unknown', detail);
  });
});

describe('a protocol with incomplete wording', () => {
  const { labels } = rpc;
  const emptyLabels = defineLabels({
    title: 'RPC',
    messages: {},
    operations: {},
    writes: {},
    timers: {},
  });

  it.each<[string, Partial<ProtocolModule>, RegExp]>([
    ['a timer', { labels: { ...labels, getTimer: emptyLabels.getTimer } }, /lack the timer “timeout of/],
    ['an operation', { labels: { ...labels, operationNames: [] } }, /no operation called charge/],
  ])('fails without %s', (_, changes, error) => {
    expectResult(
      verify(
        modifyLesson(() => {}),
        { ...rpc, ...changes },
      ),
      'schema',
      'lesson',
      'failed',
      error,
    );
  });
});

describe('nondeterministic protocol', () => {
  /** Returns a protocol that keeps state outside the simulation. */
  function createLeakyProtocol(): ProtocolModule {
    let calls = 0;
    const { client } = rpc.protocol.roles;
    const roles = {
      ...rpc.protocol.roles,
      client: {
        ...client,
        init: client?.init as never,
        onInvoke: (ctx: Untyped, state: Untyped, op: Untyped) => {
          client?.onInvoke?.(ctx, state, op);
          ctx.append('declined', String(++calls));
        },
      },
    };
    return { ...rpc, protocol: { ...rpc.protocol, roles } };
  }
  it.each(['twice', 'seek', 'steps'])('fails the replay check "%s"', (id) => {
    expectResult(verify(smallLesson, createLeakyProtocol()), 'replay', id, 'failed', /differ|replay/);
  });
});

/** Verifies the fixture lesson with overrides and returns the failure messages. */
const getFailures = (overrides: object): string =>
  verifyLesson('small', { ...smallLesson, ...overrides }, rpc)
    .flatMap(({ verdict, detail }) => (verdict === 'passed' ? [] : [detail]))
    .join(' ');

it.each([
  ['retries', 0, /^$/],
  ['retries', 1, /retried: "charged at most once" should hold/],
  ['retrys', 0, /No variant of the lesson has the setting/],
])('applies a conditional property only where %s is %d', (param, is, expected) => {
  const checks = [{ property: 'charged at most once', only: { param, is } }];
  expect(getFailures({ scenario: { ...smallLesson.scenario, checks } })).toMatch(expected);
});

it.each([undefined, 'What happens to the card when a reply is lost'])(
  'rejects the question name %s',
  (name) => {
    expect(getFailures({ quiz: [{ ...smallLesson.quiz[0], name }] })).toMatch(/quiz.0.name/);
  },
);

it.each([
  ['fits', 60, 'passed', /at most 60/],
  ['is too long', 61, 'failed', /has 61 characters/],
])('checks a result sentence that %s', (_, length, verdict, detail) => {
  const specs = Object.entries(rpc.specs ?? {}).map(([name, spec]) => [
    name,
    { ...spec, describeSuccess: () => 'x'.repeat(length) },
  ]);
  const results = verifyLesson('small', smallLesson, { ...rpc, specs: Object.fromEntries(specs) });
  expect(results.find(({ id }) => id === 'results')).toMatchObject({
    verdict,
    detail: expect.stringMatching(detail),
  });
});
