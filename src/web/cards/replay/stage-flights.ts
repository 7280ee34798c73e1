/** The messages that travel between the cards and the users or parts. The running card says what they mean. */

import { getActor, type RunEvent } from '#/engine/cards/describe-run';
import type { Step } from '#/engine/cards/program';
import { getFlow, getStep } from '#/engine/cards/state';
import type { Shape } from '#/web/drawing/shapes';
import { drawLostMessage, drawMessage } from '#/web/stage/motion/draw-message';
import type { Leg } from './replay-pace';
import { getStarted } from './stage-lanes';
import { getOwn, type Wording } from './stage-words';

export interface Flight {
  readonly shapes: readonly Shape[];
  readonly band: 'users' | 'parts';
  /** The name of the user or part. */
  readonly node: string;
  readonly isToCards: boolean;
  /** A lost or late message stops halfway. */
  readonly arrives: boolean;
}

function getSubject(step: Step): string {
  if (step.kind === 'statement') return step.item.name;
  return step.kind === 'call' ? step.card.call : '';
}

/** Returns one of the messages that `listLegs` gives for an event. */
export function getFlight({ program, looks }: Wording, event: RunEvent, leg: Leg): Flight | null {
  const { kind } = event.move;
  const actor = getActor(event);
  const execution = actor ?? getStarted(event);
  if (!execution) return null;
  const step = actor && getStep(program, actor);
  const part = kind === 'deliver' ? getFlow(program, execution).on : step?.part;
  // A read brings its thing back, and any other step takes it there.
  const carriesThing =
    step && ('read' in step.card ? leg === 'answer' && event.value !== null : leg === 'request');
  const token = { text: leg, glyph: carriesThing ? getOwn(looks, getSubject(step))?.glyph : undefined };
  const arrives =
    leg === 'answer' ? kind !== 'lost reply' : !actor || event.step !== null || kind === 'deadlock';
  return {
    shapes: (arrives || kind === 'late' ? drawMessage : drawLostMessage)(token).body.shapes,
    band: part === undefined ? 'users' : 'parts',
    node: part ?? program.users[execution.user]?.name ?? '',
    isToCards: !actor || leg === 'answer',
    arrives,
  };
}
