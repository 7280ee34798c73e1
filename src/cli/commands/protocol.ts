/** `lab protocol <name>`: what a protocol can be told and asked, in the words that scenarios, claims and questions use for it. */

import type { z } from 'zod';
import { type ProtocolModule, protocolNames } from '#/protocols';
import { wholeRun } from '#/scenario/metrics/whole-run';
import { numbersAt, tellerOf } from '#/scenario/result';
import type { Scenario } from '#/scenario/schema/scenario';
import { insteadOf } from '#/sim';
import { type Answer, BadInput, columns } from '../answer';
import type { Asked } from '../asked';
import { systemsOf, usualOf } from '../disk';
import { type House, protocolOf } from '../house';
import type { protocolOutput } from '../output';

export async function protocol({ catalogue }: House, asked: Asked): Promise<Answer> {
  const [, name = ''] = asked.words;
  if (!protocolNames.includes(name)) {
    const which = name === '' ? 'Which protocol?' : `There is no protocol called ${name}.`;
    throw new BadInput(`${which}${insteadOf(name, protocolNames)}`);
  }
  const module = await protocolOf(name);
  // Only those who use it know what its clients can be asked, and how its messages are shown.
  const users = Object.values(catalogue.scenarios).filter((each) => each.protocol === name);
  const usual = await usualOf(name);
  const json: z.infer<typeof protocolOutput> = {
    protocol: name,
    roles: Object.keys(module.protocol.roles),
    usual: usual?.line ?? null,
    systems: await systemsOf(name),
    params: Object.entries(module.protocol.params).map(([param, usual]) => ({
      name: param,
      usual,
      choices: [...(module.choices[param] ?? [])],
    })),
    properties: words(module.properties),
    goals: words(module.goals ?? {}),
    calls: [...new Set(users.flatMap(callsIn))].sort(),
    kinds: Object.fromEntries(
      [usual?.kinds ?? {}, ...users.map(({ kinds }) => kinds)]
        .flatMap((kinds) => Object.entries(kinds))
        .sort(byName),
    ),
    scenarios: users.map((each) => each.name).sort(),
    observers: Object.keys(module.observers),
    tellers: Object.fromEntries(
      Object.entries(module.tellers ?? {}).map(([teller, { outcomes }]) => [
        teller,
        Object.fromEntries(Object.entries(outcomes).map(([outcome, { says }]) => [outcome, says])),
      ]),
    ),
    numbers: numbersOf(users, module),
  };
  const guide = usual ? [`How it works: ${usual.readme}`] : [];
  return { json, lines: [...guide, ...lines(json)], exit: 0 };
}

/** What clients are asked for: by the workload, by what happens by itself, and by buttons. */
function callsIn({ workload = [], script = [], actions }: Scenario): readonly string[] {
  const commands = [...script, ...actions].flatMap(({ command }) => (command ? [command] : []));
  return [
    ...workload.map(({ op }) => op.f),
    ...commands.flatMap((command) => (command.verb === 'invoke' ? [command.op.f] : [])),
  ];
}

/** What each teller counts, as it stands at the end of the first scenario that has this teller. */
function numbersOf(users: readonly Scenario[], module: ProtocolModule) {
  return Object.fromEntries(
    Object.entries(module.tellers ?? {}).flatMap(([name, teller]) => {
      const scenario = users.find((each) => tellerOf(each, module) === teller);
      return scenario ? [[name, numbersAt(scenario, module, wholeRun(scenario, module))]] : [];
    }),
  );
}

const byName = ([a]: [string, unknown], [b]: [string, unknown]): number => (a < b ? -1 : a > b ? 1 : 0);

const words = (of: Readonly<Record<string, { readonly words: string }>>): Record<string, string> =>
  Object.fromEntries(Object.entries(of).map(([name, each]) => [name, each.words]));

function lines(it: z.infer<typeof protocolOutput>): readonly string[] {
  const table = (title: string, rows: readonly (readonly string[])[]) =>
    rows.length === 0 ? [] : ['', title, ...columns(rows.map(([first, ...rest]) => [`  ${first}`, ...rest]))];
  const params = it.params.map(({ name, usual, choices }) => [name, String(usual), choices.join(', ')]);
  const kinds = Object.entries(it.kinds).map(([kind, { short, shape, words }]) => [
    kind,
    short,
    shape,
    words,
  ]);
  return [
    `${it.protocol}. Roles: ${it.roles.join(', ')}. Observers: ${it.observers.join(', ') || 'none'}.`,
    ...(it.usual === null ? [] : ['', 'Scenarios begin with what is usual for it:', `  ${it.usual}`]),
    ...table(
      'Or with a whole system, which has nodes, knobs and buttons:',
      it.systems.map((line) => [line]),
    ),
    ...table('Parameters, with what they are if nobody sets them:', params),
    ...table(
      'Calls that clients make, for `workload`:',
      it.calls.map((call) => [call]),
    ),
    ...table('Messages, for `kinds`:', kinds),
    ...table('Properties, for `checks` and claims:', Object.entries(it.properties)),
    ...table('Goals, for `lab explore --goal`:', Object.entries(it.goals)),
    ...Object.entries(it.tellers).flatMap(([teller, outcomes]) =>
      table(`Outcomes that teller ${teller} names, for \`results\`:`, Object.entries(outcomes)),
    ),
    ...Object.entries(it.numbers).flatMap(([teller, numbers]) => {
      const ofType = (type: string) =>
        Object.entries(numbers).flatMap(([name, value]) =>
          typeof value === type ? [[name, String(value)]] : [],
        );
      return [
        ...table(
          `What teller ${teller} counts, for checks and \`results\`, with an example:`,
          ofType('number'),
        ),
        ...table(
          `Its words, for \`results\` only. Check words with \`observed\` or \`run.answers\`:`,
          ofType('string'),
        ),
      ];
    }),
    ...(it.scenarios.length > 0
      ? []
      : ['', 'No scenario uses it yet. Once yours does, this also lists its calls and what it counts.']),
    ...table(
      'Scenarios that use it:',
      it.scenarios.map((each) => [each]),
    ),
  ];
}
