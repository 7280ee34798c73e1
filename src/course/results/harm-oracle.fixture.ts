/**
 * An oracle for the question whether harm stays. It repairs a run without the code under test: it doesn't look
 * for active faults, but tries every repair there is, and lets the simulator reject those that don't apply.
 */

import type { ProtocolModule, SpecProperty, Subject } from '#/engine/contracts';
import type { Result } from '#/engine/results/result';
import { createSnapshot, getSpec, type RunState } from '#/engine/results/snapshot';
import { getNodeLinks } from '#/engine/scenario/faults';
import { createKnobCommand } from '#/engine/scenario/knobs';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, type HistoryEvent, Simulation } from '#/engine/sim';

function listAllRepairs(scenario: Scenario, { view, history }: RunState): Command[] {
  const links = scenario.links.flatMap(({ between: [a, b] }) => getNodeLinks(scenario, a, b));
  const countUses = (command: unknown) =>
    history.filter(
      (item) => item.type === 'command' && JSON.stringify(item.command) === JSON.stringify(command),
    ).length;
  return [
    { verb: 'repair' },
    ...(scenario.script ?? []).flatMap((item) =>
      'endCommand' in item &&
      (item.endCommand.verb === 'set' ||
        (['invoke', 'rule'].includes(item.endCommand.verb) &&
          countUses(item.command) > countUses(item.endCommand)))
        ? (item.endCommand as Command)
        : [],
    ),
    ...scenario.knobs.flatMap((knob) =>
      knob.healthy === undefined || 'scripted' in knob.bind || 'clock' in knob.bind
        ? []
        : createKnobCommand(knob, knob.healthy, view),
    ),
    { verb: 'heal', links },
    { verb: 'rule', links, rules: { loss: 0, delayUs: 0, duplicate: 0, reorder: 0 } },
    ...view.messages.map(
      ({ from, to, kind, nth, copy }): Command => ({
        verb: 'release',
        message: { from, to, kind, nth, copy },
      }),
    ),
    ...view.nodes.flatMap(({ id: node, monotonic }): Command[] => [
      { verb: 'clock', node, offsetUs: view.at - monotonic, driftPpm: 0 },
      { verb: 'slow', node, factor: 1 },
      ...(['disarm', 'resume', 'restart'] as const).map((verb) => ({ verb, node })),
    ]),
  ];
}

const findBroken = (properties: Readonly<Record<string, SpecProperty>>, facts: unknown) =>
  Object.entries(properties).flatMap(([name, property]) => {
    const violation = property.findViolation(facts, true);
    return violation === null || (typeof violation !== 'string' && violation.isAllowed)
      ? []
      : { name, involved: [...violation.involved, ...(violation.originals ?? [])] };
  });

/** Lists where the status and harm of a finished run contradict what a repair really does. */
export function findHarmErrors(
  scenario: Scenario,
  module: ProtocolModule,
  run: RunState,
  result: Result,
): string[] {
  const { status, harm } = result;
  if ((status === 'violated') !== (harm !== null)) return [`is ${status}, but its harm is ${harm}`];
  const spec = getSpec(scenario, module);
  const factsAtEnd = spec.measure(createSnapshot(scenario, module, spec, run, true));
  if (findBroken(spec.safety, factsAtEnd).length > 0)
    return harm === 'wrong' ? [] : [`breaks a safety property, but its harm is ${harm}`];
  const owed = findBroken(spec.liveness, factsAtEnd).filter(({ name }) => spec.liveness[name]?.harm);
  const hasFault =
    run.view.nodes.some((node) => node.status !== 'running') ||
    run.view.links.some(({ cut, rules }) => cut || rules.loss > 0);
  if (owed.length === 0 && harm === null && !(hasFault && Object.keys(spec.safety).length > 0)) return [];

  if (!run.checkpoint) throw new Error('The run has not ended.');
  const { config, state } = run.checkpoint;
  const periodUs = scenario.gracePeriodUs ?? Math.ceil(scenario.stop.atUs / 2);
  const limitUs = Math.max(scenario.stop.atUs, state.now + periodUs);
  const startRepair = (commands: readonly Command[]) => {
    const history: HistoryEvent[] = [];
    const simulation = new Simulation({ ...config, stop: { atUs: limitUs + periodUs } }, module.protocol, {
      trace: null,
      history,
    });
    simulation.restore(state);
    history.length = 0;
    for (const command of commands) simulation.apply(command);
    return (atUs: number) => {
      const later = {
        view: simulation.run(atUs).view(),
        history: run.history.concat(history),
        metrics: null,
      };
      const snapshot = createSnapshot({ ...scenario, stop: { atUs } }, module, spec, later, true);
      const facts = spec.measure(snapshot);
      const unmet = findBroken(spec.liveness, facts).filter(({ name }) =>
        owed.some((other) => other.name === name),
      );
      const hopeless = unmet.filter(
        ({ name }) => snapshot.isSettled || spec.liveness[name]?.mayRecover?.(facts) === false,
      );
      return { unmet, hopeless, unsafe: findBroken(spec.safety, facts) };
    };
  };
  const repairs = listAllRepairs(scenario, run);
  const judgeAt = startRepair(repairs);

  function isFromRun(subject: Subject): boolean {
    if ('at' in subject) return subject.at <= run.view.at;
    return ('startedAt' in subject ? subject.startedAt : subject.invokedAt) <= run.view.at;
  }
  const { unmet, unsafe: unsafeWithJumps, hopeless } = judgeAt(limitUs);
  // What only the jump of a corrected clock breaks is the repair's doing.
  const unsafe = unsafeWithJumps.filter(({ name, involved }) =>
    startRepair(repairs.filter(({ verb }) => verb !== 'clock'))(limitUs).unsafe.some(
      (other) => other.name === name && (other.involved.some(isFromRun) || !involved.some(isFromRun)),
    ),
  );
  const broken = unsafe.find(({ involved }) => involved.some(isFromRun));
  if (harm === 'wrong') return unsafe.length > 0 ? [] : ['is wrong, but no safety property breaks'];
  // A permanent harm must also outlast twice the time that the code under test waits.
  if (harm !== null)
    return unmet.length > 0 && judgeAt(limitUs + periodUs).unmet.length > 0
      ? []
      : [`is ${harm}, but a repair ends it`];
  if (broken && hasFault) return [`is ${status}, but a repair breaks “${broken.name}”`];
  return hopeless.map(({ name }) => `is ${status}, but “${name}” stays unmet after a repair`);
}
