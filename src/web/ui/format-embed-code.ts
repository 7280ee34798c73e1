interface Embed {
  /** An absolute address. */
  readonly src: string;
  /** Names the frame for screen readers. */
  readonly title: string;
  /** In CSS pixels, like `height`. */
  readonly width: number;
  readonly height: number;
}

/** A frame from another site may only use what its code allows: Copy, Present, and Share on a phone. */
const PERMISSIONS = 'clipboard-write; fullscreen; web-share';

const escapeAttribute = (text: string) => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;');

/** Returns the HTML that embeds one of our pages in another site. */
export const formatEmbedCode = ({ src, title, width, height }: Embed): string =>
  `<iframe src="${src.replaceAll('"', '%22')}" title="${escapeAttribute(title)}" width="${width}" height="${height}" style="max-width:100%;border:0" allow="${PERMISSIONS}" allowfullscreen></iframe>`;
