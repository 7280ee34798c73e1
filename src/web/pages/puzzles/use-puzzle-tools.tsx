/** The items of a puzzle's menu that lead out of its frame. Their code loads when one is chosen. */

import { type ReactNode, useState } from 'react';
import { getLabScenario } from '#/course/lab/puzzle-scenario';
import { getHarderGoal } from '#/course/puzzles/harder-goal';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { RunSetup } from '#/engine/runs/record-run';
import { useCopyEmbedCode } from '#/web/puzzle/frame/use-copy-embed-code';
import { useRouteContext } from '#/web/router';
import { type MenuAction, useToast } from '#/web/ui';
import { formatGoalQuery, useGoalSelection } from './use-goal-selection';
import { useSiteUrl } from './use-site-url';

interface ToolOptions {
  /** Opens other pages in a new tab, instead of inside another site's frame. */
  readonly isEmbedded?: boolean;
  /** Such a frame has no harder goal, whatever the address says. */
  readonly hasSlimTimeline?: boolean | undefined;
}

/** @returns Four of the panel's props, and `presentation`, which the caller must render. */
export function usePuzzleTools(loaded: LoadedPuzzle, { isEmbedded, hasSlimTimeline }: ToolOptions) {
  const goalSelection = useGoalSelection(hasSlimTimeline ? [] : [getHarderGoal(loaded.puzzle)?.id]);
  const { goalId } = goalSelection;
  const { navigate } = useRouteContext();
  const getUrl = useSiteUrl();
  const toast = useToast();
  const copyEmbedCode = useCopyEmbedCode();
  const [presentation, setPresentation] = useState<ReactNode>(null);

  function open(path: string): void {
    if (isEmbedded) window.open(getUrl(path), '_blank', 'noopener');
    else navigate(path);
  }

  async function openInLab(setup: RunSetup): Promise<void> {
    if (!loaded.module) return;
    const { createLabLink } = await import('#/course/lab/create-lab-link');
    const hash = createLabLink(getLabScenario(loaded.puzzle), loaded.module, setup);
    if (hash === null)
      toast({ text: 'This run has too many faults for a link. Remove some, and try again.' });
    else open(`/lab/${hash}`);
  }

  async function present(): Promise<void> {
    const { Presentation } = await import('./Presentation');
    setPresentation(
      <Presentation loaded={loaded} initialGoalId={goalId} onClose={() => setPresentation(null)} />,
    );
  }

  const embedPath = `/embed/puzzle/${formatGoalQuery(goalId)}#${loaded.puzzle.id}`;
  const menuItems: MenuAction[] = [
    {
      id: 'embed',
      label: 'Copy embed code',
      onSelect: () => void copyEmbedCode(getUrl(embedPath), loaded.puzzle.title),
    },
    { id: 'present', label: 'Present', onSelect: () => void present() },
  ];
  const { playgroundPath } = loaded;
  const playgroundItem =
    playgroundPath === undefined
      ? undefined
      : {
          id: 'playground',
          label: 'Go to the playground',
          onSelect: () => open(playgroundPath),
        };
  return {
    goalSelection,
    menuItems,
    playgroundItem,
    onOpenInLab: (setup: RunSetup) => void openInLab(setup),
    presentation,
  };
}
