/** Shows what works offline, if anything does, with a button to download the remaining lessons. */
import { downloadCourse, useDownload } from '#/web/pages/lesson/lesson-download';
import { Button, useAnnouncement } from '#/web/ui';

const MESSAGES = {
  idle: 'Once you have opened a lesson, it works offline.',
  downloading: 'Downloading the course…',
  failed: 'The download stopped. Check your connection and free storage, then try again.',
  done: 'The whole course works offline.',
};

export function OfflineStatus() {
  const { missingBytes, state } = useDownload();
  const messageRef = useAnnouncement<HTMLSpanElement>();
  // Only a service worker reports this. There is none on plain HTTP, in development, or where a browser blocks it.
  if (missingBytes === null) return null;
  return (
    <p data-announcer-scope="">
      <span ref={messageRef}>{MESSAGES[missingBytes === 0 ? 'done' : state]}</span>{' '}
      {missingBytes > 0 && (
        <Button variant="quiet" unavailable={state === 'downloading'} onClick={downloadCourse}>
          Download the course ({Math.ceil(missingBytes / 100_000) / 10} MB)
        </Button>
      )}
    </p>
  );
}
