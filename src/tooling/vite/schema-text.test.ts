import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { VERBS } from '#/sim';
import { modelNames, objectNames } from '../../checkers';
import { paperClocks } from '../../course/clocks/clock-rows';
import { misconceptions } from '../../course/misconceptions';
import { measureNames } from '../../scenario/metrics/measures';
import { schemaText } from './schema-text.fixture';

const root = join(import.meta.dirname, '../../..');
const schemas = join(root, 'src/scenario/schema');

const head = `# The data files of a lesson

Written from the schemas; a test fails when this page is behind them (\`npx vitest run src/tooling/vite -u\` writes it again).

| file | what it exports |
|---|---|
| \`scenario.ts\` | a [scenario](#scenario) as its default, and its worlds: [variants](#variant) of it, by names that you choose |
| \`lesson.ts\` | \`story\`, [\`claims\`](#claim), the prediction as [\`bet\`](#question), [\`quiz\`](#question) and [\`challenge\`](#challenge); if the page needs them, also \`twins\`, \`figures\` and \`stages\` (see [lessonData](#lessondata)) |
| \`lesson.mdx\` | begins with the [front matter](#frontmatter), then places what [the vocabulary](VOCABULARY.md) has |

Aim for about 220 lines in the two data files together. The words for misconceptions are in [misconceptions.ts](../src/scenario/misconceptions.ts).

## Short words for data

Import them from \`#/author\`. Each gives plain data that fits these schemas; [its source](../src/course/author/index.ts) has all of them.

| you write | you get |
|---|---|
| \`adapt(pizzaPaid, { name: 'keys', knobs: { retries: { default: 3 } } })\` | a scenario made from another. For \`knobs\` and \`nodes\`, give a new list, or change some by their ids. You may leave out \`seed\`, \`actions\` and \`moments\` |
| \`link('ann', 'A', steady(10 * ms))\` | a link on which every message takes 10 ms |
| \`ways('A', 'B', 'C')\` | the links from A to B and C, and back |
| \`{ at: 3 * second, command: crash('B') }\` | B crashes after 3 s; also \`restart\`, \`pause\`, \`resume\`, \`cut\`, \`mend\`, \`rule\`, \`set\`, \`invoke\` |
| \`lasting('freeze', 3 * second, 4 * second, pause('B'))\` | B stands still from 3 s to 7 s, and a slider can move it |
| \`lose(message('A', 'B', 'answer'), 5 * ms)\` | the first answer from A to B gets lost 5 ms after it was sent |
| \`{ when: { type: 'completed', op: 'ann-saves' }, command: invoke('bob', 'read') }\` | Bob reads as soon as Ann’s call has ended |
| \`numbers({ orders: 20, pizzas: { atLeast: 21 } })\` | two checks of what the run counted; \`run.counts('orders', 20)\` is one |
| \`run.keeps('linearizable')\`, \`run.breaks('linearizable')\` | a [check](#check) that a property of the protocol holds, or doesn’t |
| \`run.answers('bob-reads', 0)\`, \`run.ends('bob-reads', 'unknown')\` | a check of what the call with this id returned, or how it ended |
| \`run.has({ type: 'dropped' }, 2)\` | a check that two messages got lost; without the number, at least one |
| \`run.inOrder({ type: 'crashed' }, { type: 'completed' })\` | a check that both happen, in this order |
| \`run.measures('goodput', [5, 8], { atLeast: 15 })\` | a check of the load from 5 s to 8 s |
| \`invoke('alice', 'write', 2)\` | a command: the node, one of the protocol’s calls, and its value if it has one |
| \`slider('timeout', 'Timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), { default: 200 })\` | a [knob](#knob) from 20 to 1,000 ms in steps of 10 |
| \`latency(ways('A', 'B'))\`, \`loss(…)\`, \`duplicates(…)\` | instead of \`param\`: a slider sets this on a list of links |
| \`startOf('bob-reads')\`, \`lengthOf('freeze')\`, \`clockOf('B')\` | instead of \`param\`: when the call or fault with this id starts, how long the fault lasts, how far a node’s clock is off |
| \`choice('policy', 'Who approves?', param('policy'), { of: { leader: 'Only A', majority: 'A majority' }, default: 'leader' })\` | a knob with a few values and their labels; \`toggle\` for on and off |
| \`claim.run('paid-twice', world.lost, { text, checks })\` | a [claim](#claim) about one world; kinds that aren’t listed here are written \`claim.sweep('id', { … })\` |
| \`claim.always('id', 'linearizable', { text })\` | the property holds in every possible run; \`claim.notAlways\` if some run breaks it |
| \`claim.indistinguishable('id', world.lost, world.crashed, { text, node, differ })\` | a node sees the same in both worlds |
| \`claim.threshold('id', 'timeout', { text, over: { from, to, step }, check, rows })\` | from which value of a knob the check holds |
| \`row('Slow link', world.slow).holdsFrom(300)\` | one of its \`rows\`; for \`claim.matrix\`, write \`.holds([true, false])\` |
| \`claim.judged('id', drawn(0, [['Ann', 'write', 1, 0, 40], ['Bob', 'read', 0, 50, 60]]), { text, verdicts })\` | the verdicts on a drawn history: the first value, then each call with its value, start and end |
| \`ask.predict('bet', 'A lost reply', world.lost, { question, hints, reason, options })\` | a [question](#question) with its id, name and world; kinds without a \`variant\` take no world: \`ask.fillClocks('id', 'Its name', { … })\` |
| \`option('none', 'Not at all', checks).because('…', 'M1').rightIf('the request is lost', world.other)\` | a wrong option, the belief behind it, and the world in which it is right; or \`.neverRight('…')\`. The right option needs only \`.because('…')\` |
| \`maybe('lost', 'The request was lost.', world.lost).because('…')\` | one of the \`worlds\` of \`ask.diagnose\` |
| \`event('lost', { type: 'dropped' }).says('The reply is lost.')\` | one of the \`events\` of \`ask.order\` |
| \`tell(world.lost, [step('The reply is lost', { type: 'dropped' }).says('…')])\` | the story and its steps |
| \`compare('No retry', world.lost, 'One retry', world.retried).differs('…')\` | one of the \`twins\` |
| \`ask.challenge('id', 'Its title', { goal, hints, must, solution, decoys })\` | the [challenge](#challenge) |
| \`decoy(world.repaired).because('…')\` | one of its \`decoys\`: a try that comes close and must fail. For \`ask.tune\`, write \`tuned({ latency: 80 }).because('…')\` |
| \`must: { 'Nora pays 10 dollars': run.counts('paid', 10) }\` | each condition with its check, for a challenge, \`ask.tune\`, \`ask.adversary\` and \`ask.placePartition\` |

A scenario begins with what is usual for its protocol, such as \`adapt(relay, { … })\` with \`relay\` from \`#/protocols/relay/usual\`: the faults, how messages look, and how a run is summed up. \`npm run -s lab -- protocol relay\` prints the line that imports it, and what can be counted. To get nodes, knobs and buttons too, begin with one of the systems that it lists, or with a scenario such as \`#/protocols/orders/scenarios/pizza-paid\`, and write only what differs. Result sentences come from the protocol, unless \`results\` has your own.

You can try a scenario before you write \`lesson.ts\`: \`npm run -s lab -- run a-short-name\`.`;

it('describes what authors write, in lessons/DATA.md', async () => {
  const sources = [
    ...readdirSync(schemas).map((file) => join(schemas, file)),
    join(import.meta.dirname, 'front-matter.ts'),
  ].map((path) => readFileSync(path, 'utf8'));
  const text = schemaText(sources, ['FrontMatter', 'lessonData'], {
    measureNames,
    modelNames,
    objectNames,
    paperClocks,
    misconceptionIds: Object.keys(misconceptions),
    VERBS,
  });
  await expect(`${head}\n\n${text}\n`).toMatchFileSnapshot('../../../lessons/DATA.md');
});

const source = `
/** A cat, of any age. */
const cat = z.strictObject({
  /** What it comes to. */
  name,
  lives: z.optional(z.int().check(z.maximum(9))),
});
/** A short name. */
const name = z.string();
`;

it('says what each member is, and what its comment says', () => {
  expect(schemaText([source], ['cat'], {})).toBe(
    [
      '## cat',
      'A cat, of any age.',
      '- `name`: [name](#name). What it comes to.\n- `lives` (optional): a whole number, at most 9.',
      '## name',
      'A short name.',
      'Text.',
    ].join('\n\n'),
  );
});

it('refuses to leave out what it has no words for', () => {
  expect(() => schemaText(['const cat = z.cat();'], ['cat'], {})).toThrow('no words for z.cat');
  expect(() => schemaText(['const cat = z.enum(names);'], ['cat'], {})).toThrow('what names is');
  expect(() => schemaText(['const cat = z.array(dog);'], ['cat'], {})).toThrow('the schema dog');
});
