/** What one fault does, and why. */

import { memo, useMemo } from 'react';
import { LOADS_TITLE } from '#/course/system/describe-checks';
import type { FaultReplay } from '#/course/system/replay';
import { createReport } from '#/course/system/report';
import type { System } from '#/course/system/system';
import type { FaultRow } from '#/course/system/table';
import { attachUnits, cx, useAnnouncement } from '#/web/ui';
import type { Playhead } from '../use-playhead';
import styles from './Rail.module.css';
import { RunTimeline } from './RunTimeline';

interface FaultReportProps {
  system: System;
  row: FaultRow;
  replay: FaultReplay | null;
  playhead: Playhead;
}

export const FaultReport = memo(function FaultReport({ system, row, replay, playhead }: FaultReportProps) {
  const { reasons, findings, recovery, checks, loads, assumptions } = useMemo(
    () => createReport(system, row),
    [system, row],
  );
  const ref = useAnnouncement<HTMLDivElement>();
  return (
    <>
      {row.measures && (
        <RunTimeline system={system} measures={row.measures} replay={replay} playhead={playhead} />
      )}
      <div ref={ref} className={styles.report} data-part="report">
        {reasons.map(({ phase, lead, text }) => (
          <p key={phase}>
            {lead && <b>{lead}: </b>}
            {attachUnits(text)}
          </p>
        ))}
        {findings.map((text) => (
          <p key={text} className={styles.finding}>
            {attachUnits(text)}
          </p>
        ))}
        {recovery && (
          <p>
            <b>{attachUnits(recovery)}.</b>
          </p>
        )}
        {checks.length > 0 && <p>{attachUnits(checks.join(' '))}</p>}
        {assumptions.length > 0 && (
          <p className={styles.note}>This rests on: {attachUnits(assumptions.join(' '))}</p>
        )}
      </div>
      <table className={styles.loads}>
        <caption>{LOADS_TITLE}</caption>
        <tbody>
          {loads.map(({ name, text, isOverloaded }, index) => (
            <tr key={system.parts[index]?.id} className={cx(isOverloaded && styles.overloaded)}>
              <th scope="row">{name}</th>
              <td>{attachUnits(text)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {replay && (
        <p className={styles.note}>
          In the diagram, blue dots are calls, rings are retries, and red squares are calls that fail. A box’s
          bar is its workers: blue ones work, and yellow ones wait for a call.
        </p>
      )}
    </>
  );
});
