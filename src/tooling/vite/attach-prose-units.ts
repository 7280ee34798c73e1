import { attachUnits } from '../../web/ui/attach-units.ts';

interface Node {
  type: string;
  value?: string;
  children?: Node[];
}

function visit(node: Node): void {
  // Questions refer to headings by their exact text.
  if (node.type === 'heading') return;
  if (node.type === 'text') node.value = attachUnits(node.value ?? '');
  node.children?.forEach(visit);
}

/** A remark plugin that keeps each number of a lesson's text on one line with its unit. */
export const attachProseUnits = () => visit;
