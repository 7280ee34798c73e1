import { Button, ChevronDownIcon } from '#/web/ui';
import { useReducedMotion } from '#/web/ui/use-reduced-motion';
import { goToAnchor } from '../go-to-anchor';

/** The one large button after a win. It leads down the page, to the element with the id `to`. */
export function ReadOn({ to, children }: { to: string; children: string }) {
  const behavior = useReducedMotion() ? 'instant' : 'smooth';
  return (
    <Button variant="primary" isLarge data-part="read-on" onClick={() => goToAnchor(to, behavior)}>
      {children}
      <ChevronDownIcon size={20} />
    </Button>
  );
}
