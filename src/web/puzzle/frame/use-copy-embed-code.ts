import { useToast } from '#/web/ui';

/** Returns a function that copies the HTML that embeds a page with the frame, and confirms that. */
export function useCopyEmbedCode() {
  const toast = useToast();
  return async (src: string, title: string): Promise<void> => {
    const escaped = title.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
    const code = `<iframe src="${src}" title="${escaped}" width="960" height="680" style="max-width:100%;border:0" allowfullscreen></iframe>`;
    try {
      await navigator.clipboard.writeText(code);
      toast({ text: 'Embed code copied.' });
    } catch {
      toast({ text: `Your browser did not let the page copy. Here it is: ${code}` });
    }
  };
}
