/** The messages that travel on a design's stage. */

import type { Point, Token } from '#/engine/contracts';
import type { RunEvent } from '#/engine/designs/describe-run';
import type { Statement } from '#/engine/designs/program';
import { type Execution, evaluate, getAmount, getFlow, getStep } from '#/engine/designs/state';
import { clamp } from '#/web/drawing/geometry';
import { group, type Shape } from '#/web/drawing/shapes';
import { getPart, getWorkerPlace, type Stage } from './create-stage';
import type { Leg } from './replay-pace';
import { getLink, STAGE_WIDTH, type StageLink, type StagePlace } from './stage-layout';
import { fitToken, TEXT_SIZE } from './stage-text';
import { formatRow, getOwn, getStepKey, shorten, type Wording } from './stage-words';
import { getActor } from './stage-workers';

const MAX_WIDTH = 180;

export interface Flight {
  readonly shapes: readonly Shape[];
  readonly route: readonly Point[];
}

export function getStepLink(stage: Stage, execution: Execution): StageLink {
  const { part } = getStep(stage.program, execution);
  const target = part === undefined ? (stage.users[execution.user] as StagePlace) : getPart(stage, part);
  return getLink(getPart(stage, getFlow(stage.program, execution).service), target);
}

function describeStatement(wording: Wording, { card, item }: Statement, execution: Execution): string {
  if ('read' in card) return card.lock ? 'read and lock' : 'read';
  if ('delete' in card) return 'delete';
  if ('write' in card) return formatRow(wording, item.name, evaluate(card.value ?? 1, execution));
  const amount = getAmount(card, execution);
  // An author's wording may count in other units, such as $10 for 1.
  const size = getOwn(wording.looks, item.name) ? '' : ` ${Math.abs(amount)}`;
  return `${amount < 0 ? 'take' : 'add'}${size}`;
}

/** Returns what an execution sends in its next step. */
export function getRequestToken(wording: Wording, execution: Execution): Token & { readonly text: string } {
  const { program, looks } = wording;
  const step = getStep(program, execution);
  switch (step.kind) {
    case 'statement':
      return {
        text: describeStatement(wording, step, execution),
        glyph: getOwn(looks, step.item.name)?.glyph,
      };
    case 'call': {
      const key = getStepKey(wording, step, execution);
      return {
        text: `${shorten(step.card.call)}${key ? `, ${key}` : ''}`,
        glyph: getOwn(looks, step.card.call)?.glyph,
      };
    }
    case 'publish':
      return { text: 'message', glyph: 'mail' };
    case 'reply':
      return { text: step.card.reply };
    case 'commit':
    case 'ack':
      return { text: step.kind };
  }
}

function getAnswerToken(wording: Wording, { step, outcome, value }: RunEvent): Token {
  if (outcome === 'duplicate') return { text: 'already done', tone: 'waiting', look: 'solid' };
  if (outcome === 'refused') return { text: 'no change', tone: 'waiting', look: 'solid' };
  if (step?.kind !== 'statement' || !('read' in step.card)) return { text: 'ok' };
  return { text: formatRow(wording, step.item.name, value), tone: 'stored', look: 'solid' };
}

function createFlight(token: Token, route: readonly Point[]): Flight {
  const { shapes, width, height } = fitToken(
    { look: 'outline', tone: 'plain', ...token, size: TEXT_SIZE },
    MAX_WIDTH,
  );
  return {
    shapes: [group([0, -height / 2], shapes)],
    route: route.map(([x, y]) => [clamp(x, width / 2, STAGE_WIDTH - width / 2), y]),
  };
}

/** Returns one of the messages that `listLegs` gives for an event. A lost or late one stops halfway. */
export function getFlight(stage: Stage, event: RunEvent, leg: Leg): Flight | null {
  const { program } = stage;
  const { kind } = event.move;
  const actor = getActor(event);
  const execution = actor ?? event.state.executions.find(({ serial }) => serial === event.before.nextSerial);
  if (!execution) return null;
  const { name, on, service } = getFlow(program, execution);
  const { at, size } = getWorkerPlace(stage, execution);
  // Messages stop at the worker's edge, so that they don't hide what it knows.
  const isUpward = actor ? getStep(program, actor).kind === 'reply' : kind === 'request';
  const worker: Point = [at[0], at[1] + (isUpward ? -1 : 1) * (size[1] / 2 + 8)];
  if (!actor) {
    const source = kind === 'request' ? (stage.users[execution.user] as StagePlace) : getPart(stage, on);
    const { route } = getLink(source, getPart(stage, service));
    return createFlight(kind === 'request' ? { text: shorten(name) } : { glyph: 'mail' }, [
      ...route.slice(0, -1),
      worker,
    ]);
  }
  const { route: link, middle } = getStepLink(stage, actor);
  const route = [worker, ...link.slice(1)];
  const halfway = route.indexOf(middle);
  const isLate = actor.status === 'late';
  if (leg === 'answer')
    return createFlight(
      getAnswerToken(stage, event),
      route.slice(isLate || kind === 'lost reply' ? halfway : 0).reverse(),
    );
  const arrives = event.step !== null || kind === 'deadlock';
  return createFlight(
    getRequestToken(stage, actor),
    route.slice(isLate ? halfway : 0, arrives ? undefined : halfway + 1),
  );
}
