/**
 * The template for `npm run lesson:new`: a small working lesson in which every placeholder starts with WRITE.
 * `lab verify` lists the placeholders that remain.
 */

export interface LessonTemplateOptions {
  readonly slug: string;
  readonly title: string;
}

/** Quotes a string as the formatter would: with single quotes, unless that needs more escapes. */
function toStringLiteral(text: string): string {
  const escaped = JSON.stringify(text);
  if (text.split('"').length < text.split("'").length) return escaped;
  return `'${escaped.slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}

const renderScenario = ({
  slug,
  title,
}: LessonTemplateOptions) => `/** The system of the lesson: a browser, a payment service, one call. Replace it with your own. */

import {
  constantLatency,
  defineScenario,
  link,
  lose,
  loss,
  message,
  ms,
  param,
  range,
  second,
  slider,
  type Variant,
} from '#/course/author';

const request = { from: 'browser', to: 'payment' };
const reply = { from: 'payment', to: 'browser' };

export default defineScenario({
  protocol: 'rpc',
  // Only what no variant breaks. The spec's other properties still judge each run.
  checks: ['a receipt means a charge', 'declined means not charged'],
  name: ${toStringLiteral(slug)},
  title: ${toStringLiteral(title)},
  summary: 'WRITE what is in the picture, for a reader who can’t see it.',
  // What the stage draws. To write your own scene, see src/web/stage/README.md.
  scene: 'charge',
  playbackUsPerSecond: 50 * ms,
  nodes: [
    { id: 'browser', role: 'client' },
    { id: 'payment', role: 'server' },
  ],
  links: [link('browser', 'payment', constantLatency(50 * ms))],
  workload: [{ id: 'charge', at: 10 * ms, node: 'browser', op: { f: 'charge', value: 10 } }],
  stop: { atUs: 2 * second },
  primaryKnobs: ['replies-lost', 'timeout'],
  faultDefaults: { atUs: 30 * ms, downtimeUs: 100 * ms, delayUs: 200 * ms },
  knobs: [
    slider('requests-lost', 'Requests lost', loss([request]), range(0, 100, 5, '%'), { default: 0 }),
    slider('replies-lost', 'Replies lost', loss([reply]), range(0, 100, 5, '%'), {
      default: 100,
      healthy: 0,
    }),
    slider('timeout', 'Timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), { default: 200 }),
  ],
  explore: { maxLost: 1, depth: 30, states: 10_000 },
});

// A variant is the scenario with something changed, such as a slider or a fault.
// To see how one ends, run: npm run -s lab -- run ${slug} --variant replyLost
/** The default run, which loses the reply. The Lab and embeds show it. */
export const byDefault: Variant = {};
export const calm: Variant = { knobs: { 'replies-lost': 0 } };
export const requestLost: Variant = { script: [lose(message('browser', 'payment', 'charge'), 25 * ms)] };
export const retried: Variant = { params: { retries: 1 } };
export const withTimeout = (timeout: number): Variant => ({
  knobs: { 'replies-lost': 0, timeout },
  params: { retries: 1 },
});
export const replyLost: Variant = {
  ...calm,
  script: [lose(message('payment', 'browser', 'receipt'), 25 * ms)],
};
`;

const LESSON_SOURCE = `import { answer, ask, exhibit, option, possibility } from '#/course/author';
import * as variants from './scenario';

/** Facts in the text that no picture checks: claim.run('id', variant, { text, checks }). */
export const claims = [];

const charges = (length: number) => [{ node: 'payment', list: 'ledger', length }];

/** Four to six questions on new cases. See lessons/README.md. */
export const quiz = [
  ask.predict('how-many', 'WRITE a short name', variants.retried, {
    situation: 'WRITE a case that the puzzles didn’t show.',
    question: 'WRITE one question about it?',
    pauseBefore: { type: 'timer fired' },
    section: 'WRITE the second idea',
    hints: ['WRITE where to look, in words that also fit the twin.'],
    reason: 'WRITE the rule that both runs show.',
    options: [
      option('once', 'WRITE a common mistake', charges(1))
        .because('WRITE why this is wrong.')
        // This variant replaces the question's, so it must repeat every setting that stays.
        .rightIf('WRITE the one change', variants.byDefault),
      option('twice', 'WRITE the right answer', charges(2)).because('WRITE why this is right.'),
      option('three-times', 'WRITE another mistake', charges(3))
        .because('WRITE why this is wrong.')
        .rightIf('WRITE the one change', { params: { retries: 2 } }),
    ],
    // A new case in which the same mistakes give wrong answers again. Remove it if there is no good one.
    twin: {
      difference: 'WRITE the one change',
      variant: { params: { retries: 3 } },
      situation: 'WRITE the whole case again, with that change.',
      question: 'WRITE the question again?',
      options: [
        option('once', 'WRITE what the common mistake predicts', charges(1)),
        option('four-times', 'WRITE the right answer', charges(4)),
        option('five-times', 'WRITE what the other mistake predicts', charges(5)),
      ],
      key: 'four-times',
      because: 'WRITE why this run ends as it does.',
    },
  }),
  ask.possibilities('which-cause', 'WRITE a short name', {
    question: 'WRITE what one node has seen.',
    variant: variants.replyLost,
    pauseBefore: { type: 'delivered', kind: 'charge' },
    node: 'browser',
    section: 'WRITE the first idea',
    hints: ['WRITE where to look.'],
    reason: 'WRITE what that node can’t know.',
    items: [
      possibility('request', 'WRITE whether the request may be lost', variants.requestLost).yes('WRITE why.'),
      possibility('calm', 'WRITE whether all may be well', variants.calm).no('WRITE why not.'),
    ],
  }),
  ask.breakingPoint('too-impatient', 'WRITE a short name', variants.withTimeout, {
    situation: 'WRITE the numbers to reason with.',
    question: 'WRITE from which value the system breaks?',
    section: 'WRITE the first idea',
    hints: ['WRITE where to look.'],
    reason: 'WRITE how the breaking point follows from the numbers.',
    label: 'Timeout',
    unit: 'ms',
    from: 250,
    to: 30,
    step: 20,
    key: 90,
    mistakes: { 'WRITE a mistake, with the limit that it leads to': 50 },
    safe: { text: 'WRITE what happens', checks: charges(1), because: 'WRITE why this value is still safe.' },
    broken: { text: 'WRITE what goes wrong', checks: charges(2), because: 'WRITE why it breaks sooner.' },
  }),
  ask.transfer('at-work', 'WRITE a short name', {
    situation: 'WRITE a case from work that the lesson didn’t show.',
    question: 'WRITE one question about it?',
    exhibit: exhibit.code('WRITE a file name', ['WRITE about ten lines of code to review']),
    section: 'WRITE the second idea',
    hints: ['WRITE where to look.'],
    reason: 'WRITE the rule that the answer shows.',
    options: [
      answer('right', 'WRITE the right answer').right('WRITE why this is right.'),
      answer('common', 'WRITE a common mistake').wrong('WRITE why this is wrong.'),
      answer('subtle', 'WRITE a subtle mistake').wrong('WRITE why this is wrong.'),
    ],
  }),
];
`;

const renderPuzzles = ({
  slug,
}: LessonTemplateOptions) => `import { definePuzzles, goal, keyMoment, ms, run, say, sayMissed } from '#/course/author';
import scenario, { calm, retried } from './scenario';
import timeline from './timeline';

const chargedInSilence = run.hasFacts({ response: 'timeout', charges: 1 });
const chargedTwice = run.hasFacts({ charges: 2 });
const receipt = { on: { type: 'sent', kind: 'receipt' }, name: 'the receipt' } as const;
// A win holds at this frame. Its conditions are judged there, and must prove its text.
const isCharged = keyMoment(
  { after: { type: 'persisted', key: 'ledger' } },
  'WRITE what this frame shows, in the present tense.',
  run.counts('charges', 1),
);

// See src/course/puzzles/README.md. After a change, run: npm run -s lab -- puzzles ${slug} --record
// An id is part of an address and of saved work, so choose it before you publish.
export default definePuzzles(
  {
    kind: 'live',
    id: '${slug}-1',
    title: 'WRITE a short title',
    situation: 'WRITE the set-up, for the puzzle’s own page.',
    rules: 'WRITE what to achieve, not what to press.',
    concept: 'WRITE the name of the idea',
    hints: ['WRITE a question that points at the idea.'],
    scenario,
    variant: calm,
    healthy: 'WRITE what the untouched system does.',
    slider: 'replies-lost',
    timeline,
    // The texts below must be true whenever a fault begins and ends.
    goal: [chargedInSilence],
    solution: ['drop receipt 1 payment>browser'],
    outcomes: [{ when: [chargedInSilence], text: 'WRITE what happened', status: 'degraded' }],
    explanations: [{ ...say('WRITE why the reader’s fault worked.'), keyMoment: isCharged }],
    misses: [
      say('WRITE what this run showed, and a nudge.', run.hasFacts({ charges: 0 })),
      say('WRITE what this other run showed.', run.hasFacts({ response: 'receipt' })),
    ],
    // Remove it if the lesson has no real race.
    harderGoal: {
      id: 'short-cut',
      text: 'WRITE a goal with a budget, or with two sides.',
      when: [chargedInSilence],
      system: { faultDurationUs: 20 * ms },
      start: ['cut browser payment'],
      prompt: 'WRITE what this fault does, and what to drag.',
      hint: 'WRITE where to look.',
      solution: ['cut browser payment from 80ms to 100ms'],
      explanations: [{ ...say('WRITE the second fact that this goal teaches.'), keyMoment: isCharged }],
      misses: [sayMissed(receipt, '{miss}'), say('WRITE what it hit instead.', run.counts('charges', 0))],
    },
  },
  {
    kind: 'break',
    id: '${slug}-2',
    title: 'WRITE another short title',
    situation: 'WRITE the set-up, for the puzzle’s own page.',
    rules: 'WRITE the next goal, and what the reader may do.',
    concept: 'WRITE the name of the idea',
    hints: ['WRITE a question that points at the idea.'],
    // Only a tutorial may be this easy. Remove this line for your own puzzle.
    isTutorial: true,
    scenario,
    variant: retried,
    network: { holds: ['charge', 'receipt'], untilUs: 500 * ms, opening: ['wait'] },
    goals: [goal('WRITE the goal', 'WRITE its miss', chargedTwice)],
    outcomes: [{ when: [chargedTwice], text: 'WRITE what happened', status: 'violated' }],
    explanations: [say('WRITE why the reader’s moves worked.')],
    deadEnds: [say('WRITE why the goal is now out of reach.', run.hasFacts({ response: 'receipt' }))],
  },
);
`;

const TIMELINE_SOURCE = `import { defineTimeline, ms } from '#/course/author';

// Decide in one sentence what the lanes must show, and leave out the rest.
export default defineTimeline({
  lanes: { browser: 'Browser', payment: 'Service' },
  untilUs: 300 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'receipt' }, isDeciding: true },
    { on: { type: 'sent', kind: 'charge' } },
  ],
  bars: [{ from: { type: 'invoked' }, until: [{ type: 'completed' }], label: 'WRITE a state', tone: 'waiting' }],
  marks: [{ on: { type: 'persisted', key: 'ledger' }, label: 'WRITE a moment' }],
});
`;

const PICTURES_SOURCE = `import { run } from '#/course/author';
import { control, picture, still } from '#/course/author/pictures';
import * as variants from './scenario';

// The kinds of picture are in src/course/pictures/README.md. lab pictures prints every frame's verdict.
export const mainIdea = picture.timeline({
  controls: { isRequestLost: control.toggle('Lose the request') },
  variant: ({ isRequestLost }) => (isRequestLost ? variants.requestLost : variants.replyLost),
  lanes: ['browser', 'payment'],
  verdict: (facts) =>
    facts.number('charges') > 0
      ? ['WRITE how this run ends.', 'WRITE why.']
      : ['WRITE how the other run ends.', 'WRITE why.'],
  caption: 'WRITE what the picture shows. The checks below verify it.',
  checks: [
    { at: { isRequestLost: false }, expect: [run.hasFacts({ response: 'timeout', charges: 1 })] },
    { at: { isRequestLost: true }, expect: [run.hasFacts({ response: 'timeout', charges: 0 })] },
  ],
});

// Each check quotes one claim of the caption in lesson.mdx. Together, they quote all of it.
export const solutionEnd = still({
  checks: [{ quote: 'WRITE what to see in the solution’s last frame.', expect: [run.counts('charges', 2)] }],
});
`;

const ORACLE_SOURCE = `import type { Reasons } from '#/course/results/check-reason.fixture';
import type { LaneOracle } from '#/course/results/lane-oracle.fixture';
import type { SceneOracle } from '#/course/results/scene-oracle.fixture';

/** Checks the stage against the raw history. Rewrite it when you change the scene or the protocol. */
const oracle: SceneOracle = (run) => {
  const { history, view, params, getTexts, getEffects, hasEffect, hasCommand } = run;
  const charges = history.filter((item) => item.type === 'persisted' && item.key === 'ledger');
  const charged = \`$\${10 * charges.length} charged\`;
  const lastCall = history.findLast((item) => item.type === 'invoked');
  const hasReceipt = history.some(
    (item) => item.type === 'completed' && item.outcome === 'ok' && item.op === lastCall?.op,
  );
  const isLate = history.some(({ type }) => type === 'late');
  const isRepeated = getEffects('ledger').length > 1;
  const reasons: Reasons = {
    'The browser crashed, and nothing was charged.': run.hasCrashed('browser') && !hasEffect('ledger'),
    'The service treated (each copy of the request|the duplicate) as a new payment.':
      isRepeated && (hasCommand('duplicate') || view.links.some(({ rules }) => rules.duplicate > 0)),
    'The service treated each retry as a new payment.': isRepeated && params.retries !== 0,
    'The reply came after the timeout.': isLate,
    'The same silence could mean no charge.': !hasReceipt && hasEffect('ledger'),
    'The same silence could mean a charge.': !hasReceipt && !hasEffect('ledger'),
  };
  return [
    reasons,
    run.checkNumbers({ charges: charges.length }),
    !getTexts('payment').includes(charged) && \`the service doesn’t show \${charged}\`,
    getTexts('browser').includes('receipt') !== hasReceipt && 'the browser is wrong about the receipt',
  ];
};

export default oracle;

/** Compares the bar that ends each lane with the stage. Rewrite it when you change the bars. */
export const laneOracle: LaneOracle = ({ label, texts }) => !label || !texts.includes('receipt');
`;

const renderPage = ({ slug, title }: LessonTemplateOptions) => `---
title: ${JSON.stringify(title)}
term: WRITE the search term
summary: WRITE the main idea in one or two plain sentences.
takeaways:
  - WRITE what a reader could repeat tomorrow.
  - WRITE a second line.
  - WRITE a third line.
teaser: WRITE an invitation of at most 12 words.
symptoms:
  - WRITE a problem or a synonym that people search for
terms:
  - term: WRITE a word that this lesson introduces
    means: WRITE what the word means, in a sentence that makes sense outside this lesson.
---

<Opening puzzle="${slug}-1">

WRITE who is on the stage and what they want, in at most 30 words.

</Opening>

<Explanation of="${slug}-1" question="WRITE the question that the explanation answers">

## WRITE the first idea

WRITE what all winning runs share, for a reader who hasn’t played. This is called <Term>WRITE a word that this lesson introduces</Term>.

<Picture name="mainIdea" />

WRITE the question that follows from it.

</Explanation>

<SetUp title="WRITE the problem, not its answer">

WRITE the one thing that is new in the next puzzle.

</SetUp>

<Puzzle id="${slug}-2" />

<Explanation of="${slug}-2" question="WRITE the question that the explanation answers">

## WRITE the second idea

WRITE what all winning runs share, and what follows from it.

<Still name="solutionEnd" caption="WRITE what to see in the solution’s last frame." />

<Statement kind="Rule" name="WRITE a word that this lesson introduces">

WRITE the definition, theorem, algorithm or rule, without the people of your story.

<Conditions title="WRITE what the list is">

- WRITE a condition without which the statement is false.

</Conditions>

</Statement>

</Explanation>

<Pitfalls title="WRITE whose system, what and when">

WRITE what happened to a real system. Cite the source below.

</Pitfalls>

<Recap>

WRITE where readers may find this bug, in at most two sentences.

<Snippet file="broken.txt" kind="bug" title="WRITE what goes wrong" />

<Snippet file="fixed.txt" kind="fix" title="WRITE the fix in a few words" />

</Recap>

## Quiz

<Quiz />

<Limitations>

- WRITE what the model leaves out.

</Limitations>

<Sources>

- WRITE author, title, where and when, with a link.

</Sources>
`;

/** Returns the contents of a new lesson's files, by path in its folder. */
export const renderLessonFiles = (lesson: LessonTemplateOptions): Readonly<Record<string, string>> => ({
  'lesson.mdx': renderPage(lesson),
  'scenario.ts': renderScenario(lesson),
  'lesson.ts': LESSON_SOURCE,
  'puzzles.ts': renderPuzzles(lesson),
  'timeline.ts': TIMELINE_SOURCE,
  'pictures.ts': PICTURES_SOURCE,
  'production/broken.txt': 'WRITE the bug as pseudocode, or replace this file with tested code.\n',
  'production/fixed.txt': 'WRITE the fix in the same way.\n',
  'tests/oracle.fixture.ts': ORACLE_SOURCE,
});
