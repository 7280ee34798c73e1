/** Says what works offline, and offers to download the rest. */
import { useRef } from 'react';
import { Button } from '#/ui';
import { downloadCourse, useDownload } from './download';

const words = {
  idle: 'Lessons that you have opened work offline.',
  downloading: 'Downloading the course…',
  failed: 'The download stopped. Check your connection and free storage, then try again.',
  done: 'The whole course works offline.',
};

export function OfflineCopy() {
  const { missing, state } = useDownload();
  const said = useRef<HTMLSpanElement>(null);
  function download(): void {
    // The button goes when the course is there, and would take the focus with it.
    said.current?.focus();
    downloadCourse();
  }
  return (
    <p>
      <span ref={said} tabIndex={-1} aria-live="polite">
        {words[missing === 0 ? 'done' : state]}
      </span>{' '}
      {missing !== null && missing > 0 && (
        <Button variant="quiet" unavailable={state === 'downloading'} onClick={download}>
          Download the course ({Math.ceil(missing / 100_000) / 10} MB)
        </Button>
      )}
    </p>
  );
}
