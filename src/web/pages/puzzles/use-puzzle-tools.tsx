/** The items of a puzzle's menu that lead out of its frame. Their code loads when one is chosen. */

import { type ReactNode, useState } from 'react';
import type { RunSetup } from '#/course/puzzles/live';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { useRouteContext } from '#/web/router';
import { type MenuAction, useToast } from '#/web/ui';
import { useSiteUrl } from './use-site-url';

/**
 * @param isEmbedded Opens the Lab in a new tab, instead of inside another site's frame.
 * @returns Two of the panel's props, and `presentation`, which the caller must render.
 */
export function usePuzzleTools(loaded: LoadedPuzzle, isEmbedded = false) {
  const { navigate } = useRouteContext();
  const getUrl = useSiteUrl();
  const toast = useToast();
  const [presentation, setPresentation] = useState<ReactNode>(null);

  async function openInLab(setup: RunSetup): Promise<void> {
    if (!loaded.module) return;
    const { createLabLink } = await import('#/course/puzzles/create-lab-link');
    const hash = createLabLink(loaded, setup);
    if (hash === null)
      toast({ text: 'This run has too many faults for a link. Repair some, and try again.' });
    else if (isEmbedded) window.open(getUrl(`/lab/${hash}`), '_blank', 'noopener');
    else navigate(`/lab/${hash}`);
  }

  async function present(): Promise<void> {
    const { Presentation } = await import('./Presentation');
    setPresentation(<Presentation loaded={loaded} onClose={() => setPresentation(null)} />);
  }

  async function copyEmbedCode(): Promise<void> {
    const src = getUrl(`/embed/puzzle/#${loaded.puzzle.id}`);
    const title = loaded.puzzle.title.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
    const code = `<iframe src="${src}" title="${title}" width="960" height="680" style="max-width:100%;border:0" allowfullscreen></iframe>`;
    try {
      await navigator.clipboard.writeText(code);
      toast({ text: 'Embed code copied.' });
    } catch {
      toast({ text: `Your browser did not let the page copy. Here it is: ${code}` });
    }
  }

  const menuItems: MenuAction[] = [
    { id: 'embed', label: 'Copy embed code', onSelect: () => void copyEmbedCode() },
    { id: 'present', label: 'Present', onSelect: () => void present() },
  ];
  return { menuItems, onOpenInLab: (setup: RunSetup) => void openInLab(setup), presentation };
}
