import { expect, it } from 'vitest';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import { createLiveView } from './live-view';
import { Simulation } from './simulation';

it('matches the snapshot view after every event', () => {
  const simulation = new Simulation(shopConfig(3), shop);
  let checkedCount = 0;
  while (simulation.next() && checkedCount < 200) {
    const [liveView, view] = [createLiveView(simulation), simulation.view()];
    const { index, at, entries, digest, params, links, messages, ledger, graceEndsAt } = liveView;
    const nodes = liveView.nodes.map((n) => {
      const { id, role, status, state, durable, queuedCalls, armed, label, facts } = n;
      const { timers, wall, monotonic, offsetUs, driftPpm, slew, slowdown, open, hasDiskData } = n;
      const common = {
        id,
        role,
        status,
        state,
        durable,
        queuedCalls,
        armed,
        label,
        facts,
      };
      const rest = { timers, wall, monotonic, offsetUs, driftPpm, slowdown, open, hasDiskData };
      return slew === undefined ? { ...common, ...rest } : { ...common, ...rest, slew };
    });
    expect({
      index,
      at,
      entries,
      digest,
      params,
      links,
      messages,
      hasScriptedCall: liveView.hasScriptedCall,
      ledger,
      graceEndsAt,
      nodes,
    }).toEqual(view);
    checkedCount++;
  }
  expect(checkedCount).toBeGreaterThan(20);
});
