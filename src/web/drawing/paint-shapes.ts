import { BASELINE_OFFSET, type Colour, type Shape } from './shapes';

/** Looks up design tokens, such as `--blue` and `--font-ui`. Other values pass through. */
export type TokenResolver = (token: Colour) => string;

/** Reads each token once, because that may recompute styles. Create a new one when the theme changes. */
export function createTokenResolver(element: Element): TokenResolver {
  const values = new Map<string, string>();
  return (token) => {
    if (!token.startsWith('--')) return token;
    if (!values.has(token)) values.set(token, getComputedStyle(element).getPropertyValue(token));
    return values.get(token) as string;
  };
}

/** Shapes that are reused from frame to frame are parsed once. */
const parsedPaths = new WeakMap<Shape, Path2D>();

function getPath(shape: Extract<Shape, { type: 'path' | 'dots' }>): Path2D {
  const cached = parsedPaths.get(shape);
  if (cached) return cached;
  const parsed = shape.type === 'path' ? new Path2D(shape.d) : new Path2D();
  if (shape.type === 'dots')
    for (const [x, y] of shape.points) {
      parsed.moveTo(x + shape.radius, y);
      parsed.arc(x, y, shape.radius, 0, 2 * Math.PI);
    }
  parsedPaths.set(shape, parsed);
  return parsed;
}

/** Draws shapes on a canvas, as `SvgShapes` does in SVG. */
export function paintShapes(
  context: CanvasRenderingContext2D,
  shapes: readonly Shape[],
  resolve: TokenResolver,
  opacity = 1,
): void {
  for (const shape of shapes) {
    if (shape.type === 'group') {
      context.save();
      context.translate(...shape.at);
      if (shape.rotation) context.rotate((shape.rotation * Math.PI) / 180);
      if (shape.scale) context.scale(shape.scale, shape.scale);
      paintShapes(context, shape.shapes, resolve, opacity * (shape.opacity ?? 1));
      context.restore();
    } else if (shape.type === 'text') {
      context.globalAlpha = opacity;
      context.font = `${shape.isBold ? 700 : 400} ${shape.size}px ${resolve('--font-ui')}`;
      context.textAlign = shape.align === 'middle' ? 'center' : shape.align;
      context.fillStyle = resolve(shape.fill);
      context.fillText(shape.text, shape.at[0], shape.at[1] + BASELINE_OFFSET * shape.size);
    } else {
      context.globalAlpha = opacity * (shape.opacity ?? 1);
      if (shape.fill) {
        context.fillStyle = resolve(shape.fill);
        context.fill(getPath(shape), shape.type === 'path' ? 'evenodd' : 'nonzero');
      }
      if (shape.stroke) {
        context.strokeStyle = resolve(shape.stroke);
        context.lineWidth = shape.width ?? 2;
        context.setLineDash(shape.dash ?? []);
        context.stroke(getPath(shape));
      }
    }
  }
}
