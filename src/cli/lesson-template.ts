/**
 * What `npm run lesson:new` writes: a small lesson that runs, in which each text that the author owes begins with the
 * word WRITE. The prover names those that are left (`placeholders.ts`).
 */

export interface NewLesson {
  /** Two digits. */
  readonly number: string;
  readonly slug: string;
  readonly title: string;
  /** The part of the course, 0 to 7. */
  readonly part: number;
}

/** As the formatter would quote it: singly, unless that wants more escapes. */
function quoted(text: string): string {
  const escaped = JSON.stringify(text);
  if (text.split('"').length < text.split("'").length) return escaped;
  return `'${escaped.slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}

const scenario = ({
  slug,
  title,
}: NewLesson) => `/** The system of the lesson: a browser, a payment service, one call. Replace it with your own. */

import { adapt, link, loss, ms, param, range, second, slider, steady, type World } from '#/course/author';
import { rpc } from '#/catalogue/rpc/defaults';

const request = { from: 'browser', to: 'payment' };
const reply = { from: 'payment', to: 'browser' };

export default adapt(rpc, {
  name: ${quoted(slug)},
  title: ${quoted(title)},
  summary: 'WRITE what is in the picture, for somebody who can’t see it.',
  nodes: [
    { id: 'browser', role: 'client', x: 18, y: 50 },
    { id: 'payment', role: 'server', x: 82, y: 50 },
  ],
  links: [link('browser', 'payment', steady(50 * ms))],
  workload: [{ id: 'charge', at: 10 * ms, node: 'browser', op: { f: 'charge', value: 10 } }],
  stop: { atUs: 2 * second },
  front: ['requests-lost', 'replies-lost', 'timeout'],
  until: { type: 'completed' },
  knobs: [
    slider('requests-lost', 'Requests lost', loss([request]), range(0, 100, 5, '%'), { default: 0 }),
    slider('replies-lost', 'Replies lost', loss([reply]), range(0, 100, 5, '%'), { default: 0 }),
    slider('timeout', 'Timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), { default: 200 }),
  ],
  moments: { asked: { label: 'the request leaves', when: { type: 'sent', kind: 'charge' } } },
  opening: { atUs: 30 * ms },
  explore: { maxLost: 1, depth: 30, states: 10_000 },
});

// A world is the scenario with something changed, such as a slider.
// To see how one ends, run: npm run -s lab -- run ${slug} --world replyLost
export const calm: World = {};
export const requestLost: World = { knobs: { 'requests-lost': 100 } };
export const replyLost: World = { knobs: { 'replies-lost': 100 } };
`;

const taught = `import { ask, claim, decoy, event, maybe, option, step, tell } from '#/course/author';
import * as world from './scenario';

/** The run that the page tells, step by step. */
export const story = tell(world.replyLost, [
  step('WRITE at most six words', { type: 'sent', kind: 'charge' }).says('WRITE what the browser does.'),
  step('WRITE at most six words', { type: 'persisted', key: 'ledger' }).says('WRITE what the service does.'),
  step('WRITE at most six words', { type: 'dropped', kind: 'receipt' }).says('WRITE what goes wrong.'),
  step('WRITE at most six words', { type: 'completed' }).says('WRITE who knows what at the end.'),
]);

/** What the text says about the lab. The prover decides each claim. */
export const claims = [
  claim.run('main-idea', world.replyLost, {
    text: 'WRITE what this run shows, in under 25 words.',
    checks: [{ observed: 'time-out, 1 charge' }],
  }),
];

const charges = (length: number) => [{ node: 'payment', list: 'ledger', length }];

/** The prediction and the questions. The runs decide which answers are right. */
export const bet = ask.predict('bet', 'WRITE a name of at most eight words', world.replyLost, {
  question: 'WRITE the situation, then one question about how this run ends.',
  hints: ['WRITE a first hint.', 'WRITE a second hint.', 'WRITE a hint that almost gives the answer.'],
  reason: 'WRITE the rule that the answer shows.',
  options: [
    option('once', 'WRITE the right answer', charges(1)).because('WRITE why this is right.'),
    option('not-at-all', 'WRITE what most people believe', charges(0))
      .because('WRITE why this is wrong.', 'M1')
      .rightIf('WRITE what would have to be different', world.requestLost),
  ],
});

export const quiz = [
  ask.order('in-order', 'WRITE a short name', world.replyLost, {
    question: 'WRITE in which run the reader puts these events in order.',
    hints: ['WRITE a first hint.', 'WRITE a second hint.', 'WRITE a hint that almost gives the answer.'],
    reason: 'WRITE which event had to come before which.',
    events: [
      event('ask', { type: 'sent', kind: 'charge' }).says('WRITE what happens first'),
      event('write', { type: 'persisted', key: 'ledger' }).says('WRITE what happens next'),
      event('give-up', { type: 'completed', seen: 'timeout' }).says('WRITE what happens last'),
    ],
  }),
  ask.diagnose('which-world', 'WRITE a short name', world.replyLost, {
    question: 'WRITE what one node has seen, and ask what may have happened.',
    hints: ['WRITE a first hint.', 'WRITE a second hint.', 'WRITE a hint that almost gives the answer.'],
    reason: 'WRITE what that node can’t know.',
    node: 'browser',
    worlds: [
      maybe('request', 'WRITE that the request was lost', world.requestLost).because('WRITE why this fits.'),
      maybe('reply', 'WRITE that the reply was lost', world.replyLost).because('WRITE why this fits.'),
      maybe('calm', 'WRITE that nothing was lost', world.calm).because('WRITE why this can’t be.'),
    ],
  }),
  ask.adversary('make-it-so', 'WRITE a short name', world.calm, {
    question: 'WRITE what the reader must make happen in the figure.',
    hints: ['WRITE a first hint.', 'WRITE a second hint.', 'WRITE a hint that almost gives the answer.'],
    reason: 'WRITE what this shows.',
    goal: [{ observed: 'time-out, 1 charge' }],
    solution: world.replyLost,
    decoys: [world.requestLost],
  }),
];

/** Something that the reader makes happen. Their own run decides when it is solved. */
export const challenge = ask.challenge('challenge', 'WRITE a short title', {
  goal: 'WRITE what the reader must make happen.',
  hints: ['WRITE a first hint.', 'WRITE a second hint.', 'WRITE a hint that almost gives the answer.'],
  must: { 'WRITE the goal as a clause': { observed: 'time-out, 0 charges' } },
  solution: [world.requestLost],
  decoys: [decoy(world.replyLost).because('WRITE why this comes close and is not enough.')],
});
`;

const page = ({ title, part }: NewLesson) => `---
title: ${JSON.stringify(title)}
term: WRITE the search term
point: WRITE the main idea in one or two plain sentences.
say:
  - WRITE what a reader could repeat tomorrow.
  - WRITE a second line.
  - WRITE a third line.
next: WRITE an invitation of at most 12 words.
part: ${part}
terms:
  - term: WRITE a word that this lesson introduces
    means: WRITE what the word means in one sentence.
---

<Hook>

WRITE two or three sentences about what is in the figure.

1. Press **Play** WRITE what there is to see.
2. Drag **Replies lost** to 100 %. WRITE what is different now.

</Hook>

WRITE the main idea, before any name for it.

## Make a prediction

<Bet />

## WRITE a heading that says what happens

<Beats />

## WRITE a heading that says the point of this section

WRITE the explanation. The claim below stands behind it.

<Claims only="main-idea" />

## WRITE what the reader must make happen

<Puzzle />

## Check yourself

<Quiz />

<Bites title="WRITE whose system, what and when">

WRITE what happened to a real system. The source stands below.

</Bites>

<Model>

- WRITE what the model leaves out.

</Model>

<Sources>

- WRITE author, title, where and when, with a link.

</Sources>
`;

/** The files of a new lesson, by their names in its folder. */
export const lessonFiles = (lesson: NewLesson): Readonly<Record<string, string>> => ({
  'lesson.mdx': page(lesson),
  'scenario.ts': scenario(lesson),
  'lesson.ts': taught,
});
