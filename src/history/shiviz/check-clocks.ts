/** Whether some clocks can be those of one run, as far as its events are there. */

import { Stop } from '../place';
import { byHost, countOf, type SpaceTimeEvent, upTo } from './diagram';

/** Throws a Stop at the first clock that no run can have shown. `at` is where an event's clock is. */
export function checkClocks(events: readonly SpaceTimeEvent[], at: (index: number) => number): void {
  const lines = byHost(events);
  const place = new Map(events.map((event, index) => [event, index]));
  const stop = (event: SpaceTimeEvent, reason: string) => new Stop(at(place.get(event) ?? 0), reason);
  for (const [host, line] of lines) {
    for (const [i, event] of line.entries()) {
      const count = countOf(event);
      if (count === 0) {
        const others = [...event.clock.keys()].filter((name) => !lines.has(name));
        const meant = others.length === 0 ? '' : ` Another name for it may be ${others.join(' or ')}.`;
        throw stop(event, `The clock of an event at ${host} does not count ${host} itself.${meant}`);
      }
      const before = line[i - 1];
      if (before && countOf(before) === count) throw stop(event, `There are two events ${count} at ${host}.`);
    }
  }
  for (const event of events) {
    for (const [host, count] of event.clock) {
      const line = lines.get(host);
      const before = line?.[upTo(line, host === event.host ? count - 1 : count) - 1];
      const known = before ? countOf(before) : 0;
      for (const [other, seen] of before?.clock ?? []) {
        if (other === event.host && seen >= countOf(event)) {
          throw stop(
            event,
            `This knows event ${known} of ${host}, which knows of this one: cause goes in a circle.`,
          );
        }
        if (seen > countOf(event, other)) {
          throw stop(
            event,
            `This knows event ${known} of ${host}, but not all that event knew: ${other} ${seen}.`,
          );
        }
      }
    }
  }
}
