/** Asks the browser to download `text` as a file. */
export function downloadText(name: string, text: string, type = 'application/json'): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

/** Says where a download should be. It never says "saved", because a page can't tell if the browser blocked it. */
export function describeDownload(name: string): string {
  const text = `Look for ${name} in your downloads.`;
  return window.self === window.top ? text : `${text} The site around this page may have blocked it.`;
}
