import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Scope } from './scope';

/** A message on loopback takes a turn or two, which is then about the latency within a data centre. */
const TURNS_PER_MS = 5;

/**
 * Makes `setTimeout` and `Date.now` count turns of the event loop, until the scope closes. Each turn handles all
 * pending I/O, so time stretches as much as a busy machine needs.
 */
export function startLoopClock(scope: Scope): void {
  const { setTimeout, clearTimeout } = globalThis;
  const { now } = Date;
  const timersByTurn = new Map<number, { callback: (() => void) | null }[]>();
  let turn = 0;
  let isRunning = true;
  Date.now = () => turn / TURNS_PER_MS;
  Object.assign(globalThis, {
    setTimeout(callback: () => void, delayMs: number) {
      const timer = { callback };
      const dueTurn = turn + Math.max(1, Math.round(delayMs * TURNS_PER_MS));
      if (!timersByTurn.get(dueTurn)?.push(timer)) timersByTurn.set(dueTurn, [timer]);
      return timer;
    },
    clearTimeout: (timer?: object) => Object.assign(timer ?? {}, { callback: null }),
  });
  scope.defer(() => {
    isRunning = false;
    Date.now = now;
    Object.assign(globalThis, { setTimeout, clearTimeout });
  });
  void (async () => {
    while (isRunning) {
      for (const timer of timersByTurn.get(++turn) ?? []) timer.callback?.();
      timersByTurn.delete(turn);
      await nextTurn();
    }
  })();
}

export const wait = (delayMs: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, delayMs));
