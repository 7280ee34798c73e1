/** Saves a picture as an image, or gives the code that embeds it. Both keep the position of its controls. */

import { base64 } from '@scure/base';
import { useState } from 'react';
import type { Position } from '#/course/pictures/computed-picture';
import { hrefTo, useRouteContext } from '#/web/router';
import { Button, CopyButton, Dialog, describeDownload, Status } from '#/web/ui';
import { formatEmbedCode } from '#/web/ui/format-embed-code';
import styles from './PictureFrame.module.css';
import { getEmbedPath, type PictureSource } from './picture-source';

export interface ExportDialogProps {
  readonly source: PictureSource;
  readonly position: Position;
  readonly figure: HTMLElement;
  readonly onClose: () => void;
}

/** In CSS pixels. */
const MARGIN = 20;
const CREDIT_HEIGHT = 30;
const EMBED_WIDTH = 880;
/** Sharp on a projector. */
const SCALE = 2;

const listFontFaces = (rules: CSSRuleList): CSSRule[] =>
  [...rules].flatMap((rule) => {
    if (rule instanceof CSSFontFaceRule) return rule;
    return rule instanceof CSSGroupingRule ? listFontFaces(rule.cssRules) : [];
  });

/**
 * Returns the page's `@font-face` rules with their files inlined, because an image can't load any. The library's own
 * search for fonts needs a `<style>` element, which the Content Security Policy forbids.
 */
async function inlineFonts(): Promise<string> {
  const rules = [...document.styleSheets].flatMap(({ cssRules, href }) =>
    listFontFaces(cssRules).map(async ({ cssText }) => {
      const path = /url\("([^"]+)"\)/.exec(cssText)?.[1];
      if (!path || path.startsWith('data:')) return cssText;
      const bytes = new Uint8Array(await (await fetch(new URL(path, href ?? location.href))).arrayBuffer());
      return cssText.replace(path, `data:font/woff2;base64,${base64.encode(bytes)}`);
    }),
  );
  return (await Promise.all(rules)).join('\n');
}

/** Draws the figure as it is on the screen, without its links, above a line that names its source. */
async function drawImage(figure: HTMLElement, credit: string): Promise<HTMLCanvasElement> {
  const { domToCanvas } = await import('modern-screenshot');
  const drawing = await domToCanvas(figure, {
    scale: SCALE,
    style: { margin: '0' },
    // The copy has fixed widths, which are rounded. A row that just fits would wrap.
    onCloneEachNode(node) {
      if (node instanceof HTMLElement && node.style.flexWrap === 'wrap')
        Object.assign(node.style, {
          width: `calc(${node.style.width} + 1px)`,
          inlineSize: `calc(${node.style.width} + 1px)`,
          maxWidth: 'none',
          maxInlineSize: 'none',
        });
    },
    font: { cssText: await inlineFonts() },
    filter: (node) => !(node instanceof Element && node.matches('[data-part=picture-links]')),
  });
  const canvas = document.createElement('canvas');
  canvas.width = drawing.width + 2 * MARGIN * SCALE;
  canvas.height = drawing.height + (2 * MARGIN + CREDIT_HEIGHT) * SCALE;
  const context = canvas.getContext('2d') as CanvasRenderingContext2D;
  const style = getComputedStyle(figure);
  context.fillStyle = style.getPropertyValue('--paper');
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(drawing, MARGIN * SCALE, MARGIN * SCALE);
  context.font = `${13 * SCALE}px ${style.fontFamily}`;
  context.fillStyle = style.getPropertyValue('--ink-3');
  context.textAlign = 'center';
  context.fillText(credit, canvas.width / 2, canvas.height - MARGIN * SCALE, drawing.width);
  return canvas;
}

export function ExportDialog({ source, position, figure, onClose }: ExportDialogProps) {
  const { path } = useRouteContext();
  const [status, setStatus] = useState('');
  const getUrl = (to: string) => new URL(hrefTo(path, to), location.href).href;
  const fileName = `faultline-${source.slug}-${source.name}.png`;

  async function saveImage(): Promise<void> {
    setStatus('Drawing the image…');
    try {
      const canvas = await drawImage(figure, `Faultline · ${getUrl(`/learn/${source.slug}/`)} · CC BY 4.0`);
      Object.assign(document.createElement('a'), { href: canvas.toDataURL(), download: fileName }).click();
      setStatus(describeDownload(fileName));
    } catch {
      setStatus('This browser could not draw the image. Take a screenshot instead.');
    }
  }

  function getEmbedCode(): string {
    // The margin leaves room for the link back, and for a caption that wraps.
    const height = Math.ceil(figure.offsetHeight / 10) * 10 + 90;
    const src = getUrl(getEmbedPath(source, position));
    return formatEmbedCode({ src, title: source.term, width: EMBED_WIDTH, height });
  }

  return (
    <Dialog open onClose={onClose} title="Save or embed this picture">
      <div className={styles.export}>
        <p>Both show the picture as you have set it, with the address of its lesson.</p>
        <div>
          <Button variant="primary" onClick={() => void saveImage()}>
            Save as an image
          </Button>
          <Status>{status}</Status>
        </div>
        <CopyButton text={getEmbedCode} successMessage="Copied. Paste it into the HTML of your page.">
          Copy the embed code
        </CopyButton>
      </div>
    </Dialog>
  );
}
