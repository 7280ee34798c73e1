/** What stands behind the tabs of a figure: fetched together when one of them is first opened. */

import type { Knob } from '#/scenario/schema/scenario';
import { InFlight } from './controls/InFlight';
import { Knobs } from './controls/Knobs';
import { PartitionForm } from './controls/PartitionForm';
import { Branches } from './panels/Branches';
import { EventTable } from './panels/EventTable';
import { Inspector } from './panels/inspector/Inspector';
import { LedgerLine } from './panels/LedgerLine';
import { Log } from './panels/Log';
import { Summary } from './panels/Summary';

export type PanelProps =
  | { what: 'knobs'; knobs: readonly Knob[] }
  | { what: 'log' | 'messages' | 'links' | 'inspector' | 'branches' | 'events' };

export function Panel(props: PanelProps) {
  switch (props.what) {
    case 'knobs':
      return <Knobs knobs={props.knobs} />;
    case 'log':
      return (
        <>
          <Log />
          <Summary />
          <LedgerLine />
        </>
      );
    case 'messages':
      return <InFlight />;
    case 'links':
      return <PartitionForm />;
    case 'inspector':
      return <Inspector />;
    case 'branches':
      return <Branches />;
    case 'events':
      return <EventTable />;
  }
}
