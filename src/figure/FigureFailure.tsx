/** Stands in for a figure that failed while it was drawn: what happened, and the way back to a figure that works. */

import { Button, type Failure, Notice } from '#/ui';
import type { Run } from './run';

export function FigureFailure({ run, message, again }: Failure & { run: Run }) {
  const reload = () => {
    run.reset();
    again();
  };
  return (
    <Notice
      tone="error"
      live="assertive"
      title="This figure stopped working"
      actions={<Button onClick={reload}>Reload the figure</Button>}
    >
      <p>This is a fault in the lab, not something you did. The rest of the page still works.</p>
      <p>The error says: {message}</p>
    </Notice>
  );
}
