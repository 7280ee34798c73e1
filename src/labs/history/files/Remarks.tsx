/** What the reader of a file took for granted, each with the other way to read it. */

import type { Remark, Wishes } from '#/history/wishes';
import { Button, Notice } from '#/ui';

export function Remarks({
  remarks,
  onChoose,
}: {
  remarks: readonly Remark[];
  onChoose: (wishes: Wishes) => void;
}) {
  if (remarks.length === 0) return null;
  return (
    <Notice tone="info" title="How this file was read" live="polite">
      {remarks.map(({ text, choice }) => (
        <div key={text}>
          <p>{text}</p>
          {choice && <Button onClick={() => onChoose(choice.wishes)}>{choice.label}</Button>}
        </div>
      ))}
    </Notice>
  );
}
