/** An entry in a word or three, for a label in a drawing or a tick on a line. */

import type { Scenario } from '#/scenario/schema/scenario';
import type { Entry } from '#/sim';
import { linksShort } from './link-words';
import { kindWords, valueText } from './names';
import { knownWords } from './sentence';
import { skewText, timeText } from './time';
import { callWords, timerWords } from './vocabulary';

export function label(entry: Entry, scenario: Scenario): string {
  switch (entry.type) {
    case 'sent':
      return `${kindWords(scenario, entry.kind)} leaves`;
    case 'delivered':
      return `${kindWords(scenario, entry.kind)} arrives`;
    case 'dropped':
      return `${kindWords(scenario, entry.kind)} lost`;
    case 'duplicated':
      return `${kindWords(scenario, entry.kind)} ×${entry.copy + 1}`;
    case 'held':
    case 'released':
      return `${kindWords(scenario, entry.kind)} ${entry.type}`;
    case 'delayed':
      return `${kindWords(scenario, entry.kind)} +${timeText(entry.byUs)}`;
    case 'timer set':
      return `${timerWords(entry.name).noun}, ${timeText(entry.delayUs)}`;
    case 'timer fired':
      return `${timerWords(entry.name).noun} ${timerWords(entry.name).fires}`;
    case 'timer cancelled':
      return `${timerWords(entry.name).noun} cancelled`;
    case 'persisted':
      return `writes ${entry.key}`;
    case 'slowed':
      return entry.factor === 1 ? 'full speed' : `${entry.factor} times slower`;
    case 'clock changed':
      if (entry.slewUs !== undefined) return `slews ${skewText(entry.slewUs)}`;
      return entry.jumpUs === 0 ? `drift ${entry.driftPpm} ppm` : `clock ${skewText(entry.jumpUs)}`;
    case 'command':
      return entry.command.verb === 'cut' || entry.command.verb === 'mend'
        ? `${entry.command.verb === 'cut' ? 'cut' : 'repair'} ${linksShort(scenario, entry.command.links)}`
        : entry.command.verb;
    case 'invoked':
      return callWords(scenario.protocol, entry.f, entry.value);
    case 'completed':
      return knownWords(entry.outcome);
    case 'late':
      return 'late reply';
    case 'waits':
      return `${entry.name} waits`;
    case 'chose':
      return 'random choice';
    case 'note':
      return valueText(entry.text, 24);
    default:
      return entry.type;
  }
}
