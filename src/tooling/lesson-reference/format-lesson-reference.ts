/** The reference of a lesson's data: its files, the rules for questions, the builders and every schema. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { clockNames } from '#/course/question-clocks';
import { objectNames } from '#/engine/checkers';
import { measureNames } from '#/engine/metrics/measures';
import { VERBS } from '#/engine/sim';
import { generateSchemaReference } from './generate-schema-reference';

/** Where the reference is written, from the project's root. Its links are relative to this path. */
export const LESSON_REFERENCE_PATH = '.cache/lesson-reference.md';

const SOURCE_ROOT = join(import.meta.dirname, '../..');
const SCHEMA_FOLDERS = ['course/schema', 'engine/scenario/schema'].map((folder) => join(SOURCE_ROOT, folder));

const DESIGN_GUIDE = '../src/engine/cards/README.md';

const INTRODUCTION = `# Lesson data reference

\`npm run lesson:reference\` generates this file from the schemas. Start with [Writing a lesson](../lessons/README.md).

| File | Contents |
|---|---|
| \`scenario.ts\` | A [scenario](#scenario) as the default export, and its [variants](#variant) as named exports |
| \`lesson.ts\` | [\`claims\`](#claim) and [\`quiz\`](#question); optionally \`finalQuestion\` and \`extraScenarios\` (see [lessonData](#lessondata)) |
| \`puzzles.ts\` | Two to five required [puzzles](#puzzleschema) and any optional ones, as the default export ([guide](../src/course/puzzles/README.md)) |
| \`playground.ts\` | The [playground](../src/course/playground/README.md), as the default export |
| \`pictures.ts\` | The lesson’s [pictures](../src/course/pictures/README.md) and the checks of its stills, as named exports |
| \`lesson.mdx\` | The [front matter](#frontmatter), then prose and the [components](../lessons/COMPONENTS.md) that place the puzzles |
| \`tests/\` | Its [oracle and golden files](../lessons/README.md#a-lessons-tests) |

The checks of a picture or a still verify its caption; \`claims\` is for what else the text states, and may be empty.

## Writing questions

The \`quiz\` has four to six questions on cases that the puzzles didn’t show, and at least two of them play on the stage. An essential lesson has at least five, and a \`finalQuestion\` for the final test. Review and Test me ask the questions too, so they must make sense outside the lesson. A question’s \`section\` is the heading, before the quiz, of the text that teaches its answer. The quiz’s result lists it as an idea that the learner knows, or should reread.

Give a question a new id when its meaning, options, key or order of cases change, and list the old id in \`replaces\`: its mark then carries over, but an assignment asks it again. [neither](../lessons/neither/lesson.ts) is the model. Check yours with \`npm run lab -- verify <slug>… --questions\`. It also scores blind strategies, such as “pick the worst outcome”, “repeat the revealed answer” and “the opposite of the last answer”. Over the course, none may be more than 15 points above chance. The stories’ worst outcomes count only in that strategy’s total.

- \`ask.predict\` shows its run up to \`pauseBefore\`, and has three or four options. It plays on a stage that the lesson has taught (see \`scene\`), and its numbers are those on that stage, also while it waits. After a miss it offers the \`twin\`, if there is one. Review and a second pass through the quiz ask the twin alone, with the original’s name, first hint and \`reason\`, so these must fit both runs.
- A twin is a new case in which the same wrong belief again gives a wrong answer. It has a stated \`difference\`, and three or four options of its own, each \`option(id, text, checks)\`. Its \`key\` may be the original’s outcome or another. Its run is never that of a \`rightIf\`, which is shown and not asked. If no good twin exists, have none. Rewriting or removing a twin needs no new question id, but don’t reuse an option’s id for another meaning.
- The variant of a twin or a \`rightIf\` replaces the question’s, so repeat what stays, as in \`{ ...variants.retried, seed: 2 }\`. The two differ in one knob, one parameter, the seed, the rules, the script or the workload. If the stated difference takes several of these, list them in \`changes\`, which is also the third argument of \`rightIf\`. A script counts as one change, so check yourself that your words cover all of it.
- \`ask.breakingPoint\` takes a function from a slider’s value to a variant. The slider goes \`from\` a safe value \`to\` a broken one, and the build runs each stop to check the \`key\`. Use numbers that the lesson hasn’t, and give enough of them to work the answer out. If it could only be guessed, ask something else. Only the \`key\` is right, so put the true limit between it and the stop before. No number in the question, its hints or its stage may lead to the key, and neither may one of its \`mistakes\`. [cap](../lessons/cap/lesson.ts) has one.
- \`ask.transfer\` has an exhibit and exactly one right \`answer\`. A miss strikes that option and asks again, so its feedback must not reveal the key.
- \`ask.possibilities\` states a situation, with an \`exhibit\` or a paused \`variant\`, and asks two or three yes/no questions, each a \`possibility\`. An item’s run is verified by its checks, or else by whether \`node\` can tell it from the question’s run.

To fit a phone, a question about a run has at most 200 characters (a breaking point 280), an option 40, an item or a difference 80, and feedback 150. Feedback says why; the panel adds the verdict.`;

const AUTHORING_API = `## Authoring API

Import these builders from [\`#/course/author\`](../src/course/author/index.ts). Each returns plain data that matches the schemas below.

| Code | Meaning |
|---|---|
| \`adapt(pizzaPaid, { name: 'keys', knobs: { retries: { default: 3 } } })\` | A scenario derived from another. \`knobs\` and \`nodes\` take a new list, or updates by id. \`seed\` and \`actions\` are optional |
| \`link('ann', 'A', constantLatency(10 * ms))\` | A link on which every message takes 10 ms |
| \`bothWays('A', 'B', 'C')\` | The links from A to B and C, and back |
| \`{ at: 3 * second, command: crash('B') }\` | B crashes after 3 s. Other commands: \`restart\`, \`pause\`, \`resume\`, \`cut\`, \`heal\`, \`rule\`, \`set\`, \`invoke\` |
| \`timedFault('freeze', 3 * second, 4 * second, pause('B'))\` | B is paused from 3 s to 7 s. Sliders can adjust both times. Only in a scenario’s script: in a variant, write \`pause\` and \`resume\` as two commands |
| \`lose(message('A', 'B', 'answer'), 5 * ms)\` | The first answer from A to B is dropped 5 ms after it is sent |
| \`{ when: { type: 'completed', op: 'ann-saves' }, command: invoke('bob', 'read') }\` | Bob reads as soon as Ann’s call has ended |
| \`invoke('alice', 'write', 2)\` | A client call: the node, the operation and its optional argument |
| \`numbers({ orders: 20, pizzas: { atLeast: 21 } })\` | Two [checks](#check) of the numbers that the scenario’s spec measures; \`run.counts('orders', 20)\` is one |
| \`run.hasFacts({ response: 'timeout', charges: 1 })\` | Checks facts that the scenario’s spec measures |
| \`run.satisfies('linearizable')\`, \`run.violates('linearizable')\` | Checks that a property holds, or doesn’t |
| \`run.hasStatus('ok')\` | Checks the run’s final status: \`ok\`, \`degraded\` or \`violated\` |
| \`run.returns('bob-reads', 0)\`, \`run.endsWith('bob-reads', 'unknown')\` | Checks the return value or the outcome of a call |
| \`run.has({ type: 'dropped' }, 2)\` | Checks that two messages were dropped; without the number, at least one |
| \`run.inOrder({ type: 'crashed' }, { type: 'completed' })\` | Checks that both events occur, in this order |
| \`run.measures('goodput', [5, 8], { atLeast: 15 })\` | Checks a load measure from 5 s to 8 s |
| \`slider('timeout', 'Timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), { default: 200 })\` | A [knob](#knob) from 20 to 1,000 ms in steps of 10 |
| \`latency(bothWays('A', 'B'))\`, \`loss(…)\`, \`duplicates(…)\` | In place of \`param\`: binds a slider to a rule of some links |
| \`startOf('bob-reads')\`, \`durationOf('freeze')\`, \`clockOffsetOf('B')\` | In place of \`param\`: binds a slider to a start time, a fault’s duration or a clock offset |
| \`choice('policy', 'Who approves?', param('policy'), { options: { leader: 'Only A', majority: 'A majority' }, default: 'leader' })\` | A knob with labeled options. Use \`toggle\` for on and off |
| \`definePuzzles({ kind: 'live', … }, …)\` | The default export of \`puzzles.ts\`: a list of [puzzles](#puzzleschema) |
| \`say('She paid {charges} times.', run.counts('charges', 2))\` | A text for the runs that meet all its [conditions](#condition), in \`explanations\`, \`misses\`, \`deadEnds\` or \`failures\`. \`{charges}\` is replaced by that fact of the spec |
| \`sayTiming('The cut came too late.', …)\` | Like \`say\`, for a miss that draws attention to the ends of the learner’s faults |
| \`defineTimeline({ lanes, … })\` | The [lanes](#timeline) that several puzzles share |
| \`goal('$20 is charged', 'She didn’t pay twice', run.counts('charges', 2))\` | One of a Break’s \`goals\`, with the headline of a play that misses it |
| \`not(a, b)\`, \`anyOf(a, b)\`, \`allOf(a, b)\` | Not all of these conditions hold, at least one does, or all do |
| \`now.node('S3', { state: { role: 'leader' } })\`, \`now.stores('A', 'log', 7)\` | At present, the node has these fields, or its disk has this value under the key |
| \`now.waiting('receipt')\`, \`now.params({ retries: 1 })\` | Such a message is on its link, or the parameters have these values |
| \`used('cut A')\` | In a Live puzzle: one of the learner’s moves has all these words |
| \`sliderChoice('Retries', [0, 1, 2], 0, (retries) => [String(retries), { knobs: { retries } }])\` | A Defend’s [choice](#choice) as a slider: its stops, its start, and each stop’s label and variant |
| \`breaks(limit)\` | The run is outside this [limit](#limit) |
| \`withoutNodes(scenario, 'C')\` | The scenario without C and its links, disk, calls and knobs |
| \`claim.run('paid-twice', variants.lost, { text, checks })\` | A [claim](#claim) about one variant. Kinds not listed here take the form \`claim.sweep('id', { … })\` |
| \`listSteps(0, 300, 10)\` | The values of a sweep: 0, 10, and so on, below 300 |
| \`claim.always('id', 'linearizable', { text })\` | The property holds in every possible run. Use \`claim.notAlways\` if some run violates it |
| \`registerHistory(0, [['Ann', 'write', 1, 0, 40], ['Bob', 'read', 0, 50, 60]])\` | A history for a picture or a question: the initial value, then each call with its value, start and end |
| \`ask.predict('id', 'A lost reply', variants.lost, { question, pauseBefore, section, hints, reason, options, twin })\` | A [question](#question) with its id, name and variant. \`section\` is the heading of the section that explains it. Add \`isScale: true\` if the options are amounts in order, or they are shuffled. Some kinds take no variant: \`ask.fillClocks('id', 'Name', { … })\` |
| \`option('none', 'Not at all', checks).because('…').rightIf('the request is lost', variants.other)\` | A wrong option, and a variant in which it is right (or \`.neverRight('…')\`). The correct option needs only \`.because('…')\` |
| \`ask.transfer('id', 'A retry loop', { question, exhibit, section, hints, reason, options })\` | A question about something from work, with the author’s key. Backticks in its texts mark inline code |
| \`exhibit.code('checkout.ts', ['try {', '  await charge(order);', '}'])\` | Its exhibit: a caption and at most 16 lines of 60 characters. Also \`exhibit.config\`, \`exhibit.log\`, and \`exhibit.proposal\`, which takes paragraphs |
| \`answer('unknown', 'Mark the order as pending').right('…')\`, \`answer('retry', 'Send it again').wrong('…')\` | One of its 3 to 6 \`options\`, with the reason why it is right or wrong. Keep options parallel in form and length; \`npm run -s lab -- verify <slug> --questions\` shows whether length or position gives them away |
| \`possibility('lost', 'Could the request be lost?', variants.lost).yes('…')\` | One of the \`items\` of \`ask.possibilities\`, with an optional run and checks. Use \`.no('…')\` only if no run that fits the text makes it true |

Write a scenario with \`defineScenario({ protocol: 'rpc', … })\`. \`npm run -s lab -- protocol rpc\` prints the protocol’s roles, operations, message kinds and numbers, and each scenario’s scene and knobs. To inherit nodes, knobs and actions, \`adapt\` one of the scenarios that it lists, such as \`#/protocols/orders/scenarios/idempotency-keys\`. Result sentences come from the protocol, unless \`results\` overrides them.

You can run a scenario before you write \`lesson.ts\`: \`npm run -s lab -- run <slug>\`.`;

/** Links to each second-level heading, in alphabetical order. */
function formatContents(markdown: string): string {
  const links = [...markdown.matchAll(/^## (.+)$/gm)]
    .map(([, title = '']) => ({ title, anchor: title.toLowerCase().replaceAll(' ', '-') }))
    .sort((a, b) => (a.anchor < b.anchor ? -1 : 1))
    .map(({ title, anchor }) => `[${title}](#${anchor})`);
  return `## Contents\n\n${links.join(' · ')}`;
}

/**
 * Returns the reference as Markdown.
 * @throws If a schema uses a construct that the generator can't describe.
 */
export function formatLessonReference(): string {
  const sources = [
    ...SCHEMA_FOLDERS.flatMap((folder) =>
      readdirSync(folder)
        .filter((file) => file.endsWith('.ts'))
        .map((file) => join(folder, file)),
    ),
    join(SOURCE_ROOT, 'course/node/front-matter.ts'),
  ].map((path) => readFileSync(path, 'utf8'));
  const text = generateSchemaReference(
    sources,
    ['FrontMatter', 'lessonData', 'puzzleSchema'],
    {
      measureNames,
      objectNames,
      clockNames,
      VERBS,
    },
    {
      designSchema: `[a design](${DESIGN_GUIDE}#the-file-format-version-1)`,
      flowSchema: `[a flow](${DESIGN_GUIDE}#the-file-format-version-1)`,
      promiseSchema: `[a promise](${DESIGN_GUIDE}#promises)`,
    },
  );
  const sections = `${AUTHORING_API}\n\n${text}`;
  return `${INTRODUCTION}\n\n${formatContents(sections)}\n\n${sections}\n`;
}
