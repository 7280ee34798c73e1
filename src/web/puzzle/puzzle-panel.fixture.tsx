/** Plays a puzzle in a test, in a page that keeps its saved play in memory. */
import { act, useState } from 'react';
import type { LoadedPuzzle, SavedPlay } from '#/course/puzzles/solution';
import type { SimulatedPuzzle } from '#/course/schema/puzzle';
import { getElement, type Rendered, readParts, render, setInputValue } from '#/web/ui/render.fixture';
import { PuzzlePanel } from './PuzzlePanel';
import type { PuzzlePanelProps } from './puzzle-panel-props';

/** The puzzle that was opened last. */
export let page: Rendered;
/** What it has saved. */
export let saved: SavedPlay;

export function open(
  loaded: LoadedPuzzle<SimulatedPuzzle>,
  initial: Partial<SavedPlay> = {},
  props: Partial<PuzzlePanelProps> = {},
): void {
  function Host() {
    const [state, setState] = useState<SavedPlay>({ moves: [], hints: 0, best: null, ...initial });
    saved = state;
    return (
      <PuzzlePanel
        loaded={loaded}
        saved={state}
        onChange={setState}
        next={null}
        getShareUrl={() => 'URL'}
        {...props}
      />
    );
  }
  page = render(<Host />);
}

export const readStage = (): string => readParts('stage-text').join();
export const readHeadline = (): string | undefined => readParts('headline')[0];

/** Returns the verdict and its sentence. Lets the solver answer first. */
export async function readFeedback(): Promise<string> {
  await act(async () => {});
  const verdict = page.container.querySelector('[data-part=goal] [data-part=headline]');
  return `${verdict?.textContent ?? ''}${getElement('[data-part=feedback]').textContent}`;
}

/** `input` holds the slider, and `change` lets go. */
export function slide(value: number, ...types: ('input' | 'change')[]): void {
  for (const type of types)
    setInputValue(getElement('[data-part=controls] input[type=range]'), String(value), type);
}

/** Moves one of the timeline's sliders by some stops at a time, as its keys do, until it says `text`. */
export function stepTo(name: string, text: string, stops: number): void {
  for (let i = 0; i < 50; i++) {
    const input = getElement<HTMLInputElement>(`input[aria-label="${name}"]`);
    act(() => input.dispatchEvent(new KeyboardEvent('keydown', { bubbles: true })));
    if (input.getAttribute('aria-valuetext')?.split(':')[0] === text) return;
    setInputValue(input, String(Number(input.value) + stops), 'input', 'change');
  }
  throw new Error(`${name} never reaches ${text}.`);
}
