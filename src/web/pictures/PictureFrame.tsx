/** The frame of every picture: the drawing, the verdict, the controls and the caption. */

import { type ComponentType, Fragment, type ReactNode, use, useState } from 'react';
import { createPortal } from 'react-dom';
import type { PictureVerdict } from '#/course/pictures/computed-picture';
import { getStatusTone, toneClass } from '#/web/drawing/tones';
import { Link } from '#/web/router';
import { attachUnits, cx, DownloadIcon, joinSentences, useAnnouncement } from '#/web/ui';
import type { ExportDialogProps } from './ExportDialog';
import { PictureControl } from './PictureControl';
import styles from './PictureFrame.module.css';
import { PictureSourceContext } from './picture-source';
import { Reserve } from './primitives/Reserve';
import { StatusMark } from './primitives/StatusMark';
import type { PictureState } from './use-picture';

interface Props {
  readonly state: PictureState;
  /** Replaces the frame's verdict, for a kind that computes it in the browser. */
  readonly verdict?: PictureVerdict | undefined;
  /** The drawing. It can query its own width with `@container`. */
  readonly children: ReactNode;
}

export function PictureFrame({ state, verdict = state.frame.verdict, children }: Props) {
  const { picture, frame, getControl } = state;
  const verdictRef = useAnnouncement<HTMLDivElement>({
    read: () => joinSentences([verdict.headline, verdict.reason]),
  });
  const drawnControls = picture.controls.filter(({ type }) => type !== 'handle');
  const getLength = ({ headline, reason }: PictureVerdict) => headline.length + reason.length;
  const longest = picture.frames
    .map((other) => other.verdict)
    .reduce((a, b) => (getLength(b) > getLength(a) ? b : a));
  return (
    <figure className={styles.figure} data-kind={picture.kind} data-announcer-scope="">
      <div className={cx('supplemental', styles.panel)} data-part="panel">
        {children}
        <div className={styles.foot} data-controls={drawnControls.length}>
          {drawnControls.length > 0 && (
            <div className={styles.controls}>
              {drawnControls.map(({ name }) => (
                <PictureControl key={name} control={getControl(name)} />
              ))}
            </div>
          )}
          <Reserve className={styles.verdictSlot} alternatives={[<VerdictLine key="longest" {...longest} />]}>
            <div ref={verdictRef} data-part="verdict" data-status={verdict.status}>
              <VerdictLine {...verdict} />
            </div>
          </Reserve>
        </div>
      </div>
      <figcaption className={styles.caption}>
        {/* Readability drops a figure that has no text in a span or a paragraph. */}
        <span>{attachUnits(picture.caption)}</span>
        <span data-part="picture-links" className={cx('supplemental', styles.links)}>
          {frame.links.some(({ label }) => label) && ' Open in the Lab:'}
          {frame.links.map(({ label, hash }) => (
            <Fragment key={label}>
              {' '}
              <Link className={styles.link} to={`/lab/${hash}`}>
                {label || 'Open in the Lab'}
                <span aria-hidden="true">{'\u00a0→'}</span>
              </Link>
            </Fragment>
          ))}
          <ExportButton state={state} />
        </span>
      </figcaption>
    </figure>
  );
}

function ExportButton({ state }: Pick<Props, 'state'>) {
  const source = use(PictureSourceContext);
  const [open, setOpen] = useState<
    { Dialog: ComponentType<ExportDialogProps>; figure: HTMLElement } | 'failed'
  >();
  const failureRef = useAnnouncement<HTMLSpanElement>();
  if (!source) return null;
  const position = Object.fromEntries(
    state.picture.controls.map(({ name }) => [name, state.getControl(name).index]),
  );
  const openDialog = (figure: HTMLElement) =>
    import('./ExportDialog').then(
      ({ ExportDialog }) => setOpen({ Dialog: ExportDialog, figure }),
      () => setOpen('failed'),
    );
  return (
    <>
      {' '}
      <button
        type="button"
        className={styles.exportButton}
        aria-label="Save or embed"
        title="Save or embed"
        onClick={({ currentTarget }) => void openDialog(currentTarget.closest('figure') as HTMLElement)}
      >
        <DownloadIcon size={16} />
      </button>
      {open === 'failed' && (
        <span ref={failureRef}> That didn’t load. Check your connection, and reload the page.</span>
      )}
      {typeof open === 'object' &&
        createPortal(
          <open.Dialog
            source={source}
            position={position}
            figure={open.figure}
            onClose={() => setOpen(undefined)}
          />,
          document.body,
        )}
    </>
  );
}

function VerdictLine({ status, headline, reason }: PictureVerdict) {
  return (
    <p className={styles.verdict}>
      {status !== 'running' && <StatusMark status={status} isSolid />}
      <span>
        <b className={status === 'running' ? styles.step : toneClass(getStatusTone(status))}>
          {attachUnits(headline)}
        </b>{' '}
        {attachUnits(reason)}
      </span>
    </p>
  );
}
