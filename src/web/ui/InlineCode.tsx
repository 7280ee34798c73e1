import { attachUnits } from './attach-units';

/** Renders a text in which backticks mark inline code. */
export function InlineCode({ text }: { text: string }) {
  return text.split('`').map((part, i) =>
    i % 2 === 0 ? (
      attachUnits(part)
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered.
      <code key={i} translate="no">
        {part}
      </code>
    ),
  );
}
