import { listCards } from '#/course/cards/briefs/arrangement';
import { findSlider } from '#/course/puzzles/live';
import type { Choice, LivePuzzle, Puzzle } from '#/course/schema/puzzle';
import { attachUnits } from '#/web/ui';

type OptionGroup = readonly [label: string, items: readonly string[]];

function listLiveOptions(puzzle: LivePuzzle): OptionGroup[] {
  const { action, moments = [] } = puzzle;
  const slider = findSlider(puzzle);
  const faults = ['Crash a node', 'Partition the network', 'Delay a link', 'Drop a message'];
  const groups: OptionGroup[] = [['Your faults', action ? [...faults, action.label] : faults]];
  if (moments.length > 1) groups.push(['When', moments.map(({ label }) => label)]);
  if (slider) groups.push([slider.knob.label, [`From ${slider.min} to ${slider.max} ${slider.unit}`]]);
  return groups;
}

function describeChoice({ label, options, isSlider }: Choice): OptionGroup {
  const labels = options.map((option) => option.label);
  return [label, isSlider ? [`From ${labels[0]} to ${labels.at(-1)}`] : labels];
}

function listOptions(puzzle: Puzzle): OptionGroup[] {
  switch (puzzle.kind) {
    case 'live':
      return listLiveOptions(puzzle);
    case 'break': {
      const actions = (puzzle.network.actions ?? []).map(({ label }) => label);
      return [
        ['Goal', puzzle.goals.map(({ text }) => text)],
        ['Your moves', ['Deliver a waiting message', 'Wait for the next timer or call', ...actions]],
      ];
    }
    case 'defend':
      return [
        ...puzzle.choices.map(describeChoice),
        [puzzle.viewpoint ? 'Two worlds' : 'Tests', puzzle.trials.map(({ title }) => title)],
      ];
    case 'brief':
      return puzzle.flows.map((flow) => [
        `${flow.service}. ${flow.trigger}${flow.slots ? `: put up to ${flow.slots} of these in order` : ''}`,
        listCards(flow).map(({ text }) => text),
      ]);
  }
}

/** Says on paper what a puzzle's controls would tell a learner. */
export const PrintedOptions = ({ puzzle }: { puzzle: Puzzle }) =>
  listOptions(puzzle).map(([label, items]) => (
    <p key={label}>
      <b>{label}</b>
      <br />
      {attachUnits(items.join(' · '))}
    </p>
  ));
