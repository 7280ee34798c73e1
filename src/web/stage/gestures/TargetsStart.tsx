import { useEffect, useRef } from 'react';

/**
 * Stands before a stage's targets, and takes the focus when a tool is picked. The tools come after the stage and its
 * timeline, so the next Tab would otherwise lead away from the targets.
 * @param tool The tool that waits for its target, or null.
 */
export function TargetsStart({ tool }: { tool: string | null }) {
  const ref = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    if (tool) ref.current?.focus({ preventScroll: true });
  }, [tool]);
  if (!tool) return null;
  return (
    <span ref={ref} className="visually-hidden" tabIndex={-1} data-part="targets-start">
      Press Tab for the targets.
    </span>
  );
}
