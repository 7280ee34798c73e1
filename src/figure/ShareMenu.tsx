/** Copies a link to this very run at this very moment, or code that puts the same figure into another page. */

import { LinkIcon, Menu, useToast } from '#/ui';

export interface Share {
  /** Null where a link cannot hold the run. */
  readonly link: () => Promise<string | null>;
  readonly embed: () => Promise<string | null>;
}

const TOO_LONG =
  'This run has more steps than a link can hold. Start over, do less by hand, and copy it then.';

export function ShareMenu({ share }: { share: Share }) {
  const toast = useToast();
  async function copy(make: () => Promise<string | null>, done: string): Promise<void> {
    const text = await make();
    if (text === null) return toast({ text: TOO_LONG });
    try {
      await navigator.clipboard.writeText(text);
      toast({ text: done });
    } catch {
      toast({ text: `Your browser did not let the page copy. Here it is: ${text}` });
    }
  }
  return (
    <Menu
      label="Share"
      variant="quiet"
      align="end"
      icon={<LinkIcon size={16} />}
      items={[
        { id: 'link', label: 'Copy link', onSelect: () => void copy(share.link, 'Link copied.') },
        {
          id: 'embed',
          label: 'Copy embed code',
          onSelect: () => void copy(share.embed, 'Embed code copied.'),
        },
      ]}
    />
  );
}
