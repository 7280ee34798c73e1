import { BASELINE_OFFSET, type Colour, circlePath, type Shape } from './shapes';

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

function getPath(shape: Extract<Shape, { type: 'path' }>): Path2D {
  if (!parsedPaths.has(shape)) parsedPaths.set(shape, new Path2D(shape.d));
  return parsedPaths.get(shape) as Path2D;
}

const MAX_SPRITES = 64;
const sprites = new Map<string, HTMLCanvasElement>();

/** Copies one small image to each point. Without a GPU, that is several times faster than filling circles. */
function paintDots(
  context: CanvasRenderingContext2D,
  shape: Extract<Shape, { type: 'dots' }>,
  resolve: TokenResolver,
): void {
  const { radius, width = 2, points } = shape;
  const [fill, stroke] = [shape.fill && resolve(shape.fill), shape.stroke && resolve(shape.stroke)];
  const transform = context.getTransform();
  const scale = Math.round(Math.hypot(transform.a, transform.b) * 20) / 20;
  const half = Math.ceil((radius + width) * scale);
  const key = [fill, stroke, radius, width, scale, shape.dash].join();
  let sprite = sprites.get(key);
  if (!sprite) {
    if (sprites.size >= MAX_SPRITES) sprites.clear();
    sprite = Object.assign(document.createElement('canvas'), { width: 2 * half, height: 2 * half });
    sprites.set(key, sprite);
    const spriteContext = sprite.getContext('2d') as CanvasRenderingContext2D;
    spriteContext.setTransform(scale, 0, 0, scale, half, half);
    paintShapes(
      spriteContext,
      [{ ...shape, type: 'path', d: circlePath([0, 0], radius), opacity: 1 }],
      resolve,
    );
  }
  const { a, b, c, d, e, f } = transform;
  context.resetTransform();
  for (const [x, y] of points)
    context.drawImage(sprite, Math.round(a * x + c * y + e) - half, Math.round(b * x + d * y + f) - half);
  context.setTransform(transform);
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
      if (shape.type === 'dots') {
        paintDots(context, shape, resolve);
        continue;
      }
      if (shape.fill) {
        context.fillStyle = resolve(shape.fill);
        context.fill(getPath(shape), 'evenodd');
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
