/** The “In production” section of a lesson: tested code, settings of real systems, the symptom and error messages. */

import { createContext, type ReactNode, useContext, useRef } from 'react';
import { CheckIcon, CloseIcon, CopyButton, cx, VisuallyHidden } from '#/web/ui';
import { Fold } from '../article/Fold';
import type { ErrorMessage } from '../lesson-module';
import styles from './InProduction.module.css';

export const ErrorMessagesContext = createContext<readonly ErrorMessage[]>([]);

const PRODUCTION_ID = 'in-production';

export function InProduction({ children }: { children: ReactNode }) {
  const errors = useContext(ErrorMessagesContext);
  return (
    <Fold id={PRODUCTION_ID} title="In production">
      {children}
      {errors.length > 0 && <ErrorMessages errors={errors} />}
    </Fold>
  );
}

/** Threads and blog posts only quote a message, so their links must not look like the vendor’s own text. */
const REPORT_URL = /\/(issues|pull|discussions|questions)\/\d|\bblog\b/;

function ErrorMessages({ errors }: { errors: readonly ErrorMessage[] }) {
  return (
    <dl className={styles.fact}>
      <dt>Errors that you may see</dt>
      {errors.map(({ system, message, means, source }) => (
        <dd key={message} className={styles.error}>
          <samp translate="no">{message}</samp>
          {` ${system}: ${means} `}
          <a href={source}>{REPORT_URL.test(source) ? 'Example report' : 'Source'}</a>
        </dd>
      ))}
    </dl>
  );
}

const KIND_LABELS = { bug: 'Bug', fix: 'Fix' };

export interface SnippetProps {
  /** A file in the lesson's `production` folder. The build passes its highlighted code as the children. */
  file: string;
  kind?: keyof typeof KIND_LABELS;
  title: string;
  /** How the code was tested, and its client library. Supplied by the build. */
  evidence?: string;
  /** Links the recap's fix to its caveats in this section. Supplied by the build. */
  hasNotes?: boolean;
  children?: ReactNode;
}

function Caption({ kind, children }: { kind: SnippetProps['kind']; children: ReactNode }) {
  return (
    <figcaption>
      {kind && (
        <span className={styles.icon}>
          {kind === 'bug' ? <CloseIcon size={14} /> : <CheckIcon size={14} />}
        </span>
      )}
      <span>
        {kind && <strong>{`${KIND_LABELS[kind]}. `}</strong>}
        {children}
      </span>
    </figcaption>
  );
}

/** A captioned block of code. It has a copy button, unless it shows a bug. */
export function Snippet({ kind, title, evidence, hasNotes, children }: SnippetProps) {
  const figure = useRef<HTMLElement>(null);
  return (
    <figure ref={figure} className={styles.snippet} data-kind={kind}>
      <Caption kind={kind}>{title}</Caption>
      <div className={styles.code}>
        <div translate="no">{children}</div>
        <small className={styles.evidence}>
          {evidence} {hasNotes && <a href={`#${PRODUCTION_ID}`}>Before you use it</a>}
        </small>
      </div>
      {kind !== 'bug' && (
        <div className={cx('screen-only', styles.copy)}>
          <CopyButton
            text={() => figure.current?.querySelector('pre')?.textContent ?? null}
            successMessage="Copied."
          >
            Copy<VisuallyHidden>{` code: ${title}`}</VisuallyHidden>
          </CopyButton>
        </div>
      )}
    </figure>
  );
}

export interface SettingProps {
  system: string;
  name: string;
  default: string;
  href: string;
  children: ReactNode;
}

/** A setting of a real system, with its default and a link to its documentation. */
export function Setting({ system, name, default: defaultValue, href, children }: SettingProps) {
  return (
    <dl className={styles.fact}>
      <dt>
        {`${system}: `}
        <a href={href}>
          <code translate="no">{name}</code>
        </a>{' '}
        <span className={styles.default}>{`Default: ${defaultValue}`}</span>
      </dt>
      <dd>{children}</dd>
    </dl>
  );
}

/** How the lesson's failure shows in metrics or logs. */
export function Symptom({ children }: { children: ReactNode }) {
  return (
    <dl className={styles.fact}>
      <dt>What to watch</dt>
      <dd>{children}</dd>
    </dl>
  );
}
