/** The runs of the tour's opening, in which the learner is the customer. */
import { ManualNetwork } from '#/course/puzzles/manual-network';
import type { PuzzleOutcome } from '#/course/puzzles/outcome';
import { Play } from '#/course/puzzles/play';
import { invoke, second } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Command } from '#/engine/sim';
import { loadProtocol } from '#/protocols/load-protocol';
import neither from '#/protocols/rpc/scenarios/neither';

/** In dollars. */
const PRICE = 10;

export type StuckMessage = 'receipt' | 'request';

/** Returns the position before the first payment. */
export async function loadOpening(): Promise<Play> {
  const scenario = { ...(neither as Scenario), workload: [] };
  const actions = ['pay', 'pay-again'].map((id) => ({
    id,
    label: 'Pay',
    commands: [invoke('browser', 'charge', PRICE) as Command],
  }));
  const rules = { holds: ['charge', 'receipt'], untilUs: second, actions };
  return Play.start(new ManualNetwork(scenario, await loadProtocol(scenario.protocol), {}, rules));
}

/** Lists the moves of a payment that times out, and optionally those of a second payment, which succeeds. */
export function listOpeningMoves(stuck: StuckMessage, paysAgain: boolean): readonly string[] {
  const hasArrived = stuck === 'receipt';
  const first = hasArrived ? ['do pay', 'deliver charge 1 browser>payment', 'wait'] : ['do pay', 'wait'];
  const retry = [
    'do pay-again',
    'deliver charge 2 browser>payment',
    `deliver receipt ${hasArrived ? 2 : 1} payment>browser`,
  ];
  return paysAgain ? [...first, ...retry] : first;
}

/** Says what the end of such a run shows. */
export function describeOpening(stuck: StuckMessage, paysAgain: boolean): { title: string; text: string } {
  if (stuck === 'receipt') {
    const cause = 'Only the receipt got stuck in the network.';
    return paysAgain
      ? { title: 'You paid $20', text: `Your first payment had worked. ${cause}` }
      : {
          title: 'Lucky: you had paid $10',
          text: `Your payment had worked. ${cause} Paying again would have charged you twice.`,
        };
  }
  const outcome = paysAgain
    ? 'If it never arrives, paying again was right: you paid $10.'
    : 'So far you paid $0, and have no pizza.';
  return {
    title: 'You couldn’t have known',
    text: `This time your request got stuck. ${outcome} Your browser saw exactly the same silence.`,
  };
}

/** Says what a run has charged, and points at the message that is stuck. */
export function getOpeningOutcome(play: Play): PuzzleOutcome {
  const charges = play.createJudge().getValue({ number: 'charges' });
  return { ...getOutcome(charges ?? 0), decidedBy: [{ type: 'sent' }] };
}

function getOutcome(charges: number): PuzzleOutcome {
  const text = `$${PRICE * charges} charged for a $${PRICE} pizza`;
  if (charges === 0) return { text: 'No payment, so no pizza', status: 'degraded' };
  if (charges === 1) return { text, status: 'ok' };
  return { text, status: 'violated', reaction: { person: 'Nora', mood: 'upset' } };
}
