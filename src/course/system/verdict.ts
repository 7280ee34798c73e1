/** Sums up a run in a colour and a few words. */

import { max, mean, sum } from 'd3-array';
import { formatList } from '#/engine/text';
import type { Fault } from './fault';
import { formatSeconds } from './format';
import { isolateName } from './isolate-names';
import { getDamageShare } from './run/damage';
import type { Measures } from './run/measure';
import type { Shares } from './run/shares';
import {
  type Assessment,
  assessRun,
  getSecondsUntilAnyIsFull,
  type HarmedRequests,
  isStuck,
  type Symptom,
  type Tone,
} from './symptoms';
import { getHealthyPerSecond, type System } from './system';

export interface Verdict {
  readonly tone: Tone;
  /** Such as "most fail" or "Check out: all slow". */
  readonly label: string;
  /** For sorting: higher is worse. Each tone has a range of its own. */
  readonly severity: number;
}

export type RunVerdict = Verdict & Assessment;

const describeLength = (spell: Measures['onset']) => ` for ${formatSeconds(spell?.seconds ?? 0)}`;

/** Says how many requests fail or are slow, and names their kinds unless it is all of them. */
function describeRequests(
  system: System,
  { phase, status, amount, kinds }: HarmedRequests,
  measures: Measures,
) {
  const when = { onset: describeLength(measures.onset), settled: '', afterwards: ' after the repair' }[phase];
  const text = `${amount} ${status === 'failed' ? 'fail' : 'slow'}${when}`;
  const names = system.kinds.flatMap(({ name }, kind) => (kinds.includes(kind) ? isolateName(name) : []));
  return names.length === system.kinds.length ? text : `${formatList(names)}: ${text}`;
}

const LABELS = {
  stuck: 'outage goes on',
  worsening: 'getting worse',
  lastingFailures: 'a few keep failing',
  losses: 'changes are lost',
  rareLosses: 'a few changes are lost',
  trend: 'still getting worse',
  laterHarm: 'harm after the repair',
  backlog: 'a backlog',
  permanentBacklog: 'a backlog that stays',
  saturated: 'at its limit',
  partialRecovery: 'never fully back',
  partlySimulated: 'partly simulated',
  optionalFailures: 'optional calls fail',
  servedWithoutPart: 'served without it',
  incomplete: 'served, in part',
  rareSlowness: 'served, a few slowly',
  served: 'all served',
};

function describeSymptom(system: System, symptom: Symptom, measures: Measures): string {
  switch (symptom.type) {
    case 'requests':
      return describeRequests(system, symptom, measures);
    case 'repeats':
      return `${symptom.amount} done twice`;
    case 'rareRepeats':
      return `${sum(measures.damage, ({ type, count }) => (type === 'done twice' ? count : 0))} done twice`;
    case 'fillingBacklog':
      return `a backlog, full in ${formatSeconds(getSecondsUntilAnyIsFull(system, measures))}`;
    case 'incompleteOnset':
      return `served, in part${describeLength(measures.incompleteOnset)}`;
    default:
      return LABELS[symptom.type];
  }
}

function getSeparator(previous: Symptom | undefined, symptom: Symptom): string {
  if (!previous) return '';
  if (symptom.type === 'worsening') return ', ';
  return 'phase' in previous && 'phase' in symptom && previous.phase !== symptom.phase ? ', then ' : '; ';
}

export const BASE_SEVERITY: Readonly<Record<Tone, number>> = { fine: 0, unknown: 10, warning: 20, harm: 30 };

/** Judges one run. `qualify-verdict.ts` adds what no single run can show. */
export function judge(system: System, fault: Fault | null, measures: Measures): RunVerdict {
  const { tone, symptoms } = assessRun(system, fault, measures);
  const label = symptoms
    .map((symptom, i) => getSeparator(symptoms[i - 1], symptom) + describeSymptom(system, symptom, measures))
    .join('');
  const { shares, onset, damage } = measures;
  const weigh = (all: readonly Shares[]) => mean(all, ({ failed, slow }) => failed + slow / 3) ?? 0;
  const harm = [
    weigh(shares),
    onset ? (weigh(onset.shares) * onset.seconds) / measures.faultS : 0,
    getDamageShare(damage, 'done twice'),
    getDamageShare(damage, 'lost') / 2,
    ...measures.backlogs.map(
      ({ part, growthPerSecond }) => Math.min(1, growthPerSecond / getHealthyPerSecond(system, part)) / 2,
    ),
  ];
  const later = isStuck(measures) ? 2 : Math.min(measures.laterHarmS, 100) / 2000;
  return { tone, symptoms, label, severity: BASE_SEVERITY[tone] + (max(harm) ?? 0) + later };
}
