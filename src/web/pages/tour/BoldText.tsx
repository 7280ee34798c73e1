import { attachUnits } from '#/web/ui';

/** Renders a text of `lessons/tour.ts`, in which words between stars are bold. */
export const BoldText = ({ text }: { text: string }) =>
  attachUnits(text)
    .split('*')
    .map((part, i) => (i % 2 === 0 ? part : <strong key={part}>{part}</strong>));
