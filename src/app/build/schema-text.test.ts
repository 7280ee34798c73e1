import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { VERBS } from '#/kernel';
import { measureNames, misconceptions, modelNames, objectNames, paperClocks } from '#/scenarios';
import { schemaText } from './schema-text.fixture';

const root = join(import.meta.dirname, '../../..');
const schemas = join(root, 'src/scenarios/schema');

const head = `# The data files of a lesson

Written from the schemas; a test fails when this page is behind them (\`npx vitest run src/app/build -u\` writes it again).

| file | what it exports |
|---|---|
| \`scenario.ts\` | a [scenario](#scenario); \`stages\`, where the page shows other scenarios |
| \`worlds.ts\` | [variants](#variant) of the scenario, by names that you choose |
| \`story.ts\` | the \`story\` of [lessonData](#lessondata); \`twins\`, where the page compares two runs; \`figures\`, where it shows one world |
| \`claims.ts\` | a list of [claims](#claim) |
| \`quiz.ts\` | a list of [questions](#question), and the prediction as \`bet\` |
| \`challenge.ts\` | a [challenge](#challenge) |
| \`faded.ts\` | only where the page has \`<Faded>\`: lists of [questions](#question) of kind \`steps\` |
| \`lesson.mdx\` | begins with the [front matter](#frontmatter), then places what [the vocabulary](VOCABULARY.md) has |

What is not called \`bet\`, \`twins\`, \`figures\` or \`stages\`, and stands in no \`worlds.ts\`, is the file’s default export. The words for misconceptions are in [misconceptions.ts](../src/scenarios/misconceptions.ts).

## Short words for data

Import them from \`#/author\`. Each gives plain data that fits these schemas; [its source](../src/author/index.ts) has all of them.

| you write | you get |
|---|---|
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
| \`invoke('alice', 'write', 2)\` | a command: the node, one of the protocol’s calls, and its value if it has one |
| \`slider('timeout', 'Timeout', param('timeoutUs'), range(20, 1000, 10, 'ms'), { default: 200 })\` | a [knob](#knob) from 20 to 1,000 ms in steps of 10 |
| \`latency(ways('A', 'B'))\`, \`loss(…)\`, \`duplicates(…)\` | instead of \`param\`: a slider sets this on a list of links |
| \`startOf('bob-reads')\`, \`lengthOf('freeze')\`, \`clockOf('B')\` | instead of \`param\`: when the call or fault with this id starts, how long the fault lasts, how far a node’s clock is off |
| \`choice('policy', 'Who approves?', param('policy'), { of: { leader: 'Only A', majority: 'A majority' }, default: 'leader' })\` | a knob with a few values and their labels; \`toggle\` for on and off |
| \`claim.run('paid-twice', world.lost, { text, checks })\` | a [claim](#claim) about one world; the other kinds are written \`claim.always('id', { … })\` |
| \`ask.predict('bet', 'A lost reply', world.lost, { question, hints, reason, options })\` | a [question](#question) with its id, name and world; kinds without a \`variant\` take no world: \`ask.fillClocks('id', 'Its name', { … })\` |
| \`option('none', 'Not at all', checks).because('…', 'M1').rightIf('the request is lost', world.other)\` | a wrong option, the belief behind it, and the world in which it is right; or \`.neverRight('…')\`. The right option needs only \`.because('…')\` |
| \`maybe('lost', 'The request was lost.', world.lost).because('…')\` | one of the \`worlds\` of \`ask.diagnose\` |
| \`story(world.lost, [step('The reply is lost', { type: 'dropped' }).says('…')])\` | the story and its steps |
| \`compare('No retry', world.lost, 'One retry', world.retried).differs('…')\` | one of the \`twins\` |
| \`challenge('id', 'Its title', { goal, hints, must, solution, decoys })\` | the [challenge](#challenge) |
| \`must: { 'Nora pays 10 dollars': run.counts('paid', 10) }\` | each condition with its check, for a challenge, \`ask.tune\`, \`ask.adversary\` and \`ask.placePartition\` |

A scenario begins with what is usual for its protocol, such as \`...relay\` from \`#/protocols/relay/usual\`: the faults, how messages look, and how a run is summed up. \`npm run -s lab -- protocol relay\` prints the line that imports it, and what can be counted. To get nodes, knobs and buttons too, begin with one of the systems that it lists, or with a scenario such as \`#/protocols/orders/scenarios/pizza-paid\`, and write only what differs. Result sentences come from the protocol, unless \`results\` has your own.

To try a scenario before the other files are written, keep the names in \`worlds.ts\` that they import: \`npm run -s lab -- run a-short-name\` reads the whole folder.`;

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
