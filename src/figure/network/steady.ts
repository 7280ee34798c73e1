/**
 * The view that the picture is drawn from: the same one for as long as nothing changes but the places of messages, which
 * are the painter's. So React has nothing to do while messages pass by.
 */

import { useRef } from 'react';
import type { View } from '#/sim';
import { type Run, useRun, useRunState } from '../run';
import { isOff } from './clocks';
import { oneIn } from './scene';

/** Everything in a view that is drawn or named and is no message on its way, as a text. */
export function signOf(view: View, run: Pick<Run, 'gauge'>): string {
  const nodes = view.nodes.map((node) => {
    const { status, armed, words, emphasis, factor, timers, facts } = node;
    const votes = emphasis === 'ring' ? facts.find((f) => f.name === 'votes')?.value : '';
    const gauge = run.gauge?.(node.id);
    const clock = isOff(node, view.at) ? `${node.offsetUs} ${node.driftPpm} ${node.slew?.ppm}` : '';
    const names = timers.map((timer) => timer.name).join('+');
    return [status, armed !== null, words, emphasis, votes, factor, names, gauge?.waiting, clock].join();
  });
  const cut = view.links.map((link) => (link.cut ? 1 : 0)).join('');
  const held = view.messages.filter((m) => m.status === 'held').map((m) => `${m.from} ${m.to}`);
  return [...nodes, cut, ...held, oneIn(view)].join('|');
}

/** Drawn anew at each event while time stands still, and only when something else than messages moved while it does not. */
export function useSteadyView(): View {
  const run = useRun();
  const last = useRef<{ sign: string; view: View } | null>(null);
  const sign = useRunState((s) => {
    const place = `${s.run} ${s.branch}`;
    return s.mode === 'playing' ? `${place} ${signOf(run.view(), run)}` : `${place} ${s.index} at rest`;
  });
  if (last.current?.sign !== sign) last.current = { sign, view: run.view() };
  return last.current.view;
}
