/** Logs as rows of entries that are aligned by index. */

import {
  cropRow,
  type LogColumns,
  type LogEntry,
  type LogLegend,
  type LogRow,
  type LogSpan,
} from '#/course/pictures/log-rows';
import { toneClass } from '#/web/drawing/tones';
import { cx } from '#/web/ui';
import { Icon } from '../primitives/Card';
import styles from './LogRows.module.css';

/** With more columns, a phone has no room for an entry's detail. */
const MAX_DETAILED_COLUMNS = 7;

interface Props {
  readonly rows: readonly LogRow[];
  readonly columns: LogColumns;
  readonly legend: LogLegend;
  /** Names the row of indices. If it is empty, there is no such row. */
  readonly indexLabel: string;
}

export function LogRows({ rows, columns, legend, indexLabel }: Props) {
  const [from, until] = columns;
  const indices = Array.from({ length: until - from + 1 }, (_, i) => from + i);
  return (
    <div className={styles.logs} data-part="logs" data-dense={indices.length > MAX_DETAILED_COLUMNS}>
      {indexLabel && (
        <div className={cx(styles.row, styles.indices)} aria-hidden="true">
          <p>{indexLabel}</p>
          <div className={styles.places}>
            {indices.map((index) => (
              <span key={index}>{index}</span>
            ))}
          </div>
        </div>
      )}
      {rows.map((row, position) => {
        const { label, icon, note, entries, span } = cropRow(row, columns);
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: several rows may have the same label.
          <div key={position} className={styles.row} data-log={label}>
            <p className={styles.label}>
              <Icon name={icon} size={18} />
              <b>{label}</b> <span className={styles.note}>{note}</span>
            </p>
            <ol className={styles.places}>
              {indices.map((index, i) => {
                const entry = entries[i];
                return entry ? (
                  <Entry
                    key={index}
                    entry={entry}
                    legend={legend}
                    name={indexLabel && `${indexLabel} ${index}: `}
                  />
                ) : (
                  <li key={index} className={styles.empty} aria-hidden="true" />
                );
              })}
            </ol>
            {span !== undefined && (
              <div className={styles.span}>{span && <Bracket span={span} columns={columns} />}</div>
            )}
          </div>
        );
      })}
      {legend.length > 0 && (
        <p className={styles.legend} aria-hidden="true">
          {legend.map(({ text, tone, look, icon }) => (
            <span key={text} className={styles.key}>
              <span className={cx(styles.entry, toneClass(tone))} data-look={look}>
                {icon && <Icon name={icon} size={13} />}
              </span>
              {text}
            </span>
          ))}
        </p>
      )}
    </div>
  );
}

function Entry({ entry, legend, name }: { entry: LogEntry; legend: LogLegend; name: string }) {
  const { text, detail, icon, tone, look } = entry;
  const meaning = legend.find((key) => key.tone === tone && key.look === look && key.icon === icon);
  return (
    <li className={cx(styles.entry, toneClass(tone))} data-look={look}>
      {name && <span className="visually-hidden">{name}</span>}
      {text}
      {icon && <Icon name={icon} size={14} />}
      {detail && <span className={styles.detail}> {detail}</span>}
      {meaning && <span className="visually-hidden">, {meaning.text}</span>}
    </li>
  );
}

function getTextAlign(middle: number) {
  if (middle < 30) return 'left';
  if (middle > 70) return 'right';
  return 'center';
}

function Bracket({ span, columns: [first, last] }: { span: LogSpan; columns: LogColumns }) {
  const toPercent = (index: number) => (100 * (index - first)) / (last - first + 1);
  const [left, right] = [toPercent(span.from), toPercent(span.until + 1)];
  const middle = (left + right) / 2;
  // The text is centred under the bracket, unless it would then leave the row.
  const align = getTextAlign(middle);
  const reach = Math.min(middle, 100 - middle);
  const [x, width] = { left: [left, 100 - left], right: [0, right], center: [middle - reach, 2 * reach] }[
    align
  ];
  return (
    // biome-ignore lint/a11y/noSvgWithoutTitle: it only positions its text, which is read as it is.
    <svg className={toneClass(span.tone)} width="100%" height="30">
      <foreignObject x={`${left}%`} width={`${right - left}%`} y="3" height="7">
        <div className={styles.bracket} />
      </foreignObject>
      <foreignObject x={`${x}%`} width={`${width}%`} y="11" height="19">
        <p data-align={align}>{span.text}</p>
      </foreignObject>
    </svg>
  );
}
