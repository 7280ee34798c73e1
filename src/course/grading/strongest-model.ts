/** Name the strongest model that a history meets. A response is a model's name, or "none". */

import type { CheckResult } from '#/engine/checkers';
import {
  findConflict,
  formatOrder,
  labelOperation,
  mustPrecede,
  nameOperation,
  type Operation,
  type Order,
  type RegisterHistory,
} from './operation-order';
import type { Proof, Skill, SkillAnswer, SkillStep, Solution } from './skill-step';

/** Strongest first. */
export const MODELS = ['linearizable', 'sequential', 'causal'] as const;
export type Model = (typeof MODELS)[number];

export interface ModelCase {
  readonly kind: 'strongest-model';
  /** No read may end before the write of its value starts. */
  readonly subject: RegisterHistory;
  /** What the checkers say. They are part of the case, so that a quiz needn't download the checkers. */
  readonly results: Readonly<Record<Model, CheckResult>>;
}

const WORDINGS = {
  linearizable: {
    text: 'Linearizable',
    keeps: 'keeps to real time',
    ifClaimed: 'Did you ignore real time?',
    ifMissed: 'Did you order the bars by their starts?',
    freedom: 'Bars that overlap can take effect in either order.',
  },
  sequential: {
    text: 'Sequential',
    keeps: 'keeps each client’s own order',
    ifClaimed: 'Did you let the clients see different orders?',
    ifMissed: 'Did you hold it to real time?',
    freedom: 'Try moving a client’s operations earlier or later, in their own order.',
  },
  causal: {
    text: 'Causal',
    keeps: 'puts every cause first',
    ifClaimed: 'Did you miss a cause?',
    ifMissed: 'Did you look for one shared order?',
    freedom: 'Clients may see concurrent writes in different orders.',
  },
} as const;

const findStrongest = ({ results }: ModelCase) => MODELS.find((model) => results[model].verdict === 'ok');

const select = ({ operations }: RegisterHistory, indices: readonly number[]): Order =>
  indices.map((index) => operations[index] as Operation);

const readsFrom = (read: Operation, write: Operation) =>
  read.type === 'read' && write.type === 'write' && read.key === write.key && read.value === write.value;

function listCauses(operations: Order, effect: Operation): Order {
  const direct = operations.filter((op) => mustPrecede('sequential', op, effect) || readsFrom(effect, op));
  return [...new Set(direct.flatMap((op) => [...listCauses(operations, op), op]))];
}

/** Says which read returns a value that one of its causes has replaced, or returns null if none does. */
export function findMissedCause({ initial, operations }: RegisterHistory): string | null {
  for (const read of operations.filter(({ type }) => type === 'read')) {
    const missed = listCauses(operations, read).find(
      (op) =>
        op.type === 'write' &&
        op.key === read.key &&
        (read.value === initial || listCauses(operations, op).some((cause) => readsFrom(read, cause))),
    );
    if (missed)
      return `So ${nameOperation(missed)} happened before ${nameOperation(read)}, which returns an older value.`;
  }
  return null;
}

/** Tells what each client does, causes first. */
function retell(operations: Order): string {
  const inCausalOrder = operations.flatMap((op) => [...listCauses(operations, op), op]);
  return [...new Set(inCausalOrder.map(({ process }) => process))]
    .map((client) => {
      const own = operations.filter(({ process }) => process === client);
      return `${client} ${own.map(labelOperation).join(', then ')}.`;
    })
    .join(' ');
}

function refute({ subject, results }: ModelCase, model: Model): Proof {
  const conflict = model !== 'causal' && findConflict(subject, model);
  if (conflict) return conflict;
  const blamed = results[model].operations;
  const operations = select(subject, blamed);
  const conclusion =
    findMissedCause({ ...subject, operations }) ??
    'No single order of these operations explains their reads.';
  return { text: `${retell(operations)} ${conclusion}`, blamed };
}

function listWitnesses({ subject, results }: ModelCase, model: Model): readonly Proof[] {
  return (results[model].witness ?? [])
    .filter(({ order }) => select(subject, order).some(({ type }) => type === 'read'))
    .map(({ process, order }) => ({
      label: process ?? `Why ${model}`,
      text: `This order explains ${process ? `what ${process} reads` : 'every read'}, and ${WORDINGS[model].keeps}: ${formatOrder(select(subject, order))}.`,
      order,
    }));
}

function getStep(modelCase: ModelCase, accepted: readonly string[]): SkillStep | null {
  if (accepted.length > 0) return null;
  const strongest = findStrongest(modelCase);
  const claims = [...MODELS, undefined];
  const options = claims.map((claim, rank): SkillAnswer => {
    const answer = {
      id: claim ?? 'none',
      text: claim ? WORDINGS[claim].text : 'None of these',
      isCorrect: claim === strongest,
    };
    // One misconception explains only an answer next to the right one.
    const distance = rank - claims.indexOf(strongest);
    if (claim && distance < 0) {
      const { text, ...evidence } = refute(modelCase, claim);
      return {
        ...answer,
        ...evidence,
        mistake: distance === -1 ? WORDINGS[claim].ifClaimed : undefined,
        because: text,
      };
    }
    if (!strongest || distance === 0) return { ...answer, because: '' };
    const { ifMissed, freedom } = WORDINGS[strongest];
    const verdict = claim
      ? `It is ${claim}, but it meets a stronger model too.`
      : 'It meets at least one of them.';
    return { ...answer, mistake: distance === 1 ? ifMissed : undefined, because: `${verdict} ${freedom}` };
  });
  return { text: 'What is the strongest model that this history meets?', options };
}

function getSolution(modelCase: ModelCase): Solution {
  const met = findStrongest(modelCase);
  const violated = MODELS.findLast((model) => modelCase.results[model].verdict !== 'ok');
  const limit = violated ? `, but not ${violated}` : '';
  const headline = met ? `It is ${met}${limit}` : 'It isn’t even causal';
  const proofs = met ? [...listWitnesses(modelCase, met)] : [];
  if (violated) proofs.push({ label: `Why not ${violated}`, ...refute(modelCase, violated) });
  return { headline, proofs, key: [headline, ...proofs.map(({ text }) => text)] };
}

export const strongestModel: Skill<ModelCase> = { getStep, getSolution };
