/** `lab protocol`: a reference of the names that scenarios, claims and questions can use with a protocol. */

import { findProtocolReadme } from '#/course/node/load-content';
import type { ProtocolModule, Spec } from '#/engine/contracts';
import { getResult } from '#/engine/results/result';
import { getSpec } from '#/engine/results/snapshot';
import { simulateFullRun } from '#/engine/runs/full-run';
import type { Knob, Scenario } from '#/engine/scenario/schema/scenario';
import { protocolNames } from '#/protocols';
import { type ConfigureCommand, ExitCode, formatTable, mapValues } from '../command';
import type { JsonOutput } from '../output-schemas';
import { createNotFoundError, getProtocol, loadValidContent } from '../scenario-options';

export const configure: ConfigureCommand = (command, context) => {
  command.argument('<name>', protocolNames.join(', ')).action(async (name: string) => {
    if (!protocolNames.includes(name)) throw createNotFoundError('protocol', name, protocolNames);
    const { content, rawContent } = await loadValidContent(context);
    const module = await getProtocol(name);
    const scenarios = Object.values(content.scenarios).filter(({ protocol }) => protocol === name);
    const { labels } = module;
    const readme = findProtocolReadme(name);

    const json: JsonOutput<'protocol'> = {
      protocol: name,
      roles: Object.keys(module.protocol.roles),
      title: labels.title,
      scenarioModules: rawContent.scenarios
        .filter(({ data }) => (data as Partial<Scenario> | undefined)?.protocol === name)
        .map(({ source }) => source.replace(/^src(.*)\.ts$/, '#$1')),
      params: Object.entries(module.protocol.params).map(([param, defaultValue]) => ({
        name: param,
        default: defaultValue,
        choices: [...(module.choices[param] ?? [])],
      })),
      invariants: mapValues(module.invariants ?? {}, (invariant) => invariant.description),
      calls: [...labels.operationNames],
      kinds: Object.fromEntries(
        labels.messageKinds.map((kind) => {
          const { noun, isReply } = labels.getMessage(kind);
          return [kind, { label: noun, isReply }];
        }),
      ),
      scenarios: scenarios.map((scenario) => scenario.name).sort(),
      scenes: Object.keys(module.scenes ?? {}),
      setups: Object.fromEntries(
        scenarios.map(({ name, scene = null, knobs }) => [
          name,
          { scene, knobs: Object.fromEntries(knobs.map((knob) => [knob.id, describeKnob(knob)])) },
        ]),
      ),
      specs: mapValues(module.specs, (spec) => ({
        safety: Object.keys(spec.safety),
        liveness: Object.keys(spec.liveness),
        numbers: getExampleNumbers(spec, scenarios, module),
      })),
    };
    const lines = [...(readme ? [`Documentation: ${readme}`] : []), ...formatReference(json)];
    context.print({ json, lines, exitCode: ExitCode.ok });
  });
};

/** Returns a spec's numbers at the end of the first scenario that uses it. */
function getExampleNumbers(spec: Spec, scenarios: readonly Scenario[], module: ProtocolModule) {
  const scenario = scenarios.find((candidate) => getSpec(candidate, module) === spec);
  return scenario ? getResult(scenario, module, simulateFullRun(scenario, module)).numbers : {};
}

function formatValues(kind: Knob['kind']): string {
  if (kind === 'switch') return 'true, false';
  if ('min' in kind)
    return `${kind.min} to ${kind.max}${kind.unit && ` ${kind.unit}`} in steps of ${kind.step}`;
  return kind.map(({ value }) => value).join(', ');
}

const describeKnob = (knob: Knob): string =>
  `${knob.label} (${formatValues(knob.kind)}; default ${knob.default})`;

/** Formats a titled, indented table. Returns no lines if there are no rows. */
function formatSection(title: string, rows: readonly (string | readonly string[])[]): readonly string[] {
  if (rows.length === 0) return [];
  return ['', title, ...formatTable(rows.map((row) => [row].flat())).map((line) => `  ${line}`)];
}

function formatReference(json: JsonOutput<'protocol'>): readonly string[] {
  return [
    `${json.title} (${json.protocol}). Roles: ${json.roles.join(', ')}.`,
    ...formatSection('To start a scenario, adapt the default export of one of these:', json.scenarioModules),
    ...formatSection(
      'Parameters, with defaults and choices:',
      json.params.map((param) => [param.name, String(param.default), param.choices.join(', ')]),
    ),
    ...formatSection('Client operations, for `workload`:', json.calls),
    ...formatSection(
      'Message kinds, with their labels:',
      Object.entries(json.kinds).map(([kind, { label }]) => [kind, label]),
    ),
    ...formatSection('Invariants, for claims about all schedules:', Object.entries(json.invariants)),
    ...Object.entries(json.specs).flatMap(([name, { safety, liveness, numbers }]) => [
      ...formatSection(`Properties of spec ${name}, for the status, checks and claims:`, [
        ...safety.map((property) => ['safety', property]),
        ...liveness.map((property) => ['liveness', property]),
      ]),
      ...formatSection(
        `Numbers of spec ${name}, for checks, with examples:`,
        Object.entries(numbers).map(([number, value]) => [number, String(value)]),
      ),
    ]),
    ...formatSection('Scenes, for `scene`:', json.scenes),
    ...(json.scenarios.length > 0
      ? Object.entries(json.setups).flatMap(([name, { scene, knobs }]) =>
          formatSection(
            `Knobs of scenario ${name}, which shows ${scene ? `scene ${scene}` : 'plain boxes'}:`,
            Object.keys(knobs).length > 0 ? Object.entries(knobs) : ['none'],
          ),
        )
      : ['', 'No scenario uses it yet. Numbers are listed once one does.']),
  ];
}
