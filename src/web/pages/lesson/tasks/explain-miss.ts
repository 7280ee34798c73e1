/** Answers a wrong move in a task. The stage's sentence says what the run showed, and this what to do next. */

import type { Task } from '#/course/schema/lesson';
import { formatNode } from '#/engine/presentation/labels';
import { getInitialKnobValue } from '#/engine/scenario/knobs';
import type { Knob } from '#/engine/scenario/schema/scenario';
import type { Command } from '#/engine/sim';
import { getLinkDelay, isRepair, type Player } from '#/web/player';
import { getTaskControls } from './task-controls';
import { compareWithTask, type TaskComparison } from './task-goal';

export interface Miss {
  /** Marked up like a task's text. */
  readonly text: string;
  /** True if the run has the task's false fix, which has survived. */
  readonly isFalseFix: boolean;
}

/** By verb: how to make the move, and how to vary it. */
const MOVES: Readonly<Record<string, { readonly how: string; readonly vary: string }>> = {
  crash: { how: 'Use **Crash**, and pick a node.', vary: 'crash another node.' },
  cut: { how: 'Use **Partition**, and draw across the link.', vary: 'draw the line somewhere else.' },
  rule: { how: 'Use **Delay**, and drag the link until it bends.', vary: 'drag another link.' },
  drop: { how: 'Use **Drop**, and pick a message.', vary: 'drop another message.' },
  delay: { how: 'Use **Delay**, pick the link, and choose one message.', vary: 'delay another message.' },
  clock: { how: 'Drag the hand of the clock.', vary: 'turn another clock.' },
};

const lowerFirst = (text: string) => text.charAt(0).toLowerCase() + text.slice(1);

const adviseRetry = (move: string) => `That run doesn’t answer the question. Start again, and ${move}`;

function getNoun(command: Command): string {
  if (isRepair(command)) return 'repair';
  if (getLinkDelay(command)) return 'delay';
  if (command.verb === 'clock') return 'clock error';
  return ['crash', 'cut', 'delay', 'drop', 'pause'].includes(command.verb) ? command.verb : 'change';
}

function adviseKnob(player: Player, { knobs, setup }: Task, knob: Knob): string {
  const { id, label, kind } = knob;
  const wanted = knobs?.[id];
  if (kind === 'switch') return `Switch **${label}** ${wanted ? 'on' : 'off'}.`;
  if (Array.isArray(kind))
    return `Now set **${label}** to *${kind.find(({ value }) => value === wanted)?.label}*, and compare.`;
  const value = Number(player.getKnob(id));
  const [min, max] = Array.isArray(wanted) ? wanted : [Number(wanted), Number(wanted)];
  // A value within the range that misses the goal hasn't gone far enough.
  const isTooLow = value < min || (value <= max && value > Number(getInitialKnobValue(knob, setup)));
  return `Try a ${isTooLow ? 'higher' : 'lower'} value for **${label}**.`;
}

/** Says how to make the move that is still missing, if any. */
function adviseMove(
  player: Player,
  task: Task,
  { unmetKnobs, unmetCommand }: TaskComparison,
): string | undefined {
  const { scenario } = player;
  const [knob] = unmetKnobs;
  if (knob && unmetKnobs.every(({ id }) => scenario.primaryKnobs?.includes(id) ?? true))
    return adviseKnob(player, task, knob);
  const [actionId] = getTaskControls(task, scenario).actions;
  const action = scenario.actions.find(({ id }) => id === actionId);
  if (action && (knob || unmetCommand)) return `Press **${action.label}**.`;
  const { verb = '', nodes: [node] = [] } = unmetCommand ?? {};
  return verb === 'restart' && node
    ? `Now pick ${formatNode(scenario, node)} again, to restart it.`
    : MOVES[verb]?.how;
}

/** For the asked kind of move, which didn't have the effect that the task is about. */
function adviseVariation(player: Player, task: Task): string {
  const knob = player.scenario.knobs.find(({ id }) => task.knobs?.[id] !== undefined);
  if (knob) return adviseKnob(player, task, knob);
  const { verb = '', nodes } = task.commands?.at(-1) ?? {};
  const hasChoice = !nodes && player.scenario.links.length > 1;
  if (verb === 'rule')
    return `Try another delay${hasChoice ? ' or link' : ''}. The further you drag, the slower it gets.`;
  if (verb === 'restart') return 'Wait longer before the restart.';
  if (verb === 'crash' && nodes) return 'That is the right node. Use **Crash**, and choose another moment.';
  return adviseRetry(MOVES[verb]?.vary ?? 'press the button that the task names.');
}

function advise(player: Player, task: Task, comparison: TaskComparison): string {
  const { otherKnob, otherCommand, unmetCommand, hasOtherChanges, isChanged } = comparison;
  if (otherKnob)
    return `That run shows what **${otherKnob.label}** does. For this question, leave it as it was.`;
  const move = adviseMove(player, task, comparison);
  if (otherCommand) {
    const { verb } = otherCommand;
    const vary = verb === unmetCommand?.verb && MOVES[verb]?.vary;
    if (vary) return adviseRetry(vary);
    const noun = getNoun(otherCommand);
    if (!move) return `That run also has a ${noun} that the question isn’t about. Start again without it.`;
    return `The question isn’t about that ${noun}. Start again${unmetCommand ? `, then ${lowerFirst(move)}` : ' without it.'}`;
  }
  if (hasOtherChanges) return 'A fault was moved or ended, so that run answers another question.';
  if (!isChanged) return 'The run ended without your move. Start again, and it waits for you.';
  return move ?? adviseVariation(player, task);
}

export function explainMiss(player: Player, task: Task, comparison: TaskComparison): Miss {
  const { falseFix } = task;
  if (falseFix) {
    const { text, knobs, setup, faults } = falseFix;
    const hasFix = (changes: Partial<Task>) =>
      compareWithTask(player, { ...task, knobs, ...changes }, []).followsTask;
    if (hasFix({})) return { text, isFalseFix: true };
    if (hasFix({ setup: { ...task.setup, ...setup }, faults: faults ?? task.faults }))
      return {
        text: 'That setting had worked only by luck. Start again, and try what the task suggests.',
        isFalseFix: false,
      };
  }
  return { text: advise(player, task, comparison), isFalseFix: false };
}
