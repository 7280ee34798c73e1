import { useToast } from '#/web/ui';
import { formatEmbedCode } from '#/web/ui/format-embed-code';

/** Returns a function that copies the HTML that embeds a page with the frame, and confirms that. */
export function useCopyEmbedCode() {
  const toast = useToast();
  return async (src: string, title: string): Promise<void> => {
    const code = formatEmbedCode({ src, title, width: 960, height: 680 });
    try {
      await navigator.clipboard.writeText(code);
      toast({ text: 'Embed code copied.' });
    } catch {
      toast({ text: `Your browser did not let the page copy. Here it is: ${code}` });
    }
  };
}
