/** Turns a rendered figure into a PNG file, without a browser or the machine's fonts. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { type Styles, toPlainSvg } from './standalone-svg.ts';

const require = createRequire(import.meta.url);

/** Imported on demand, because only a build needs it. */
async function loadRenderer() {
  const { initWasm, Resvg } = await import('@resvg/resvg-wasm');
  await initWasm(readFileSync(require.resolve('@resvg/resvg-wasm/index_bg.wasm')));
  // The site's typeface in fixed weights, which need no support for variable fonts.
  const fontBuffers = [
    require.resolve(
      '@fontsource/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-400-normal.woff2',
    ),
    require.resolve(
      '@fontsource/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-700-normal.woff2',
    ),
  ].map((file) => readFileSync(file));
  return { Resvg, fontBuffers };
}

let renderer: ReturnType<typeof loadRenderer> | undefined;

/** Returns a PNG file with the SVG's own width and height, in the light theme. */
export async function rasterizeSvg(svg: string, styles: Styles): Promise<Uint8Array> {
  renderer ??= loadRenderer();
  const { Resvg, fontBuffers } = await renderer;
  // The typeface has no arrows, and there is no other font to fall back on.
  const plainSvg = toPlainSvg(svg, styles).replaceAll('→', '›').replaceAll('←', '‹').replaceAll(/[↑↓]/g, '');
  const tree = new Resvg(plainSvg, { font: { fontBuffers } });
  const image = tree.render();
  const png = image.asPng();
  image.free();
  tree.free();
  return png;
}
