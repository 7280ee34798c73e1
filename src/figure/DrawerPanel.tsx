/** The content of the drawer's basic tabs. One lazy chunk, loaded when any of them is first opened. */

import type { Knob } from '#/scenario/schema/scenario';
import { KnobPanel } from './controls/KnobPanel';
import { MessageList } from './controls/MessageList';
import { Branches } from './panels/Branches';
import { EventTable } from './panels/EventTable';
import { Inspector } from './panels/inspector/Inspector';
import { LogPanel } from './panels/LogPanel';

export type DrawerPanelProps =
  | { tab: 'knobs'; knobs: readonly Knob[] }
  | { tab: 'log' | 'messages' | 'inspector' | 'branches' | 'events' };

export function DrawerPanel(props: DrawerPanelProps) {
  switch (props.tab) {
    case 'knobs':
      return <KnobPanel knobs={props.knobs} />;
    case 'log':
      return <LogPanel />;
    case 'messages':
      return <MessageList />;
    case 'inspector':
      return <Inspector />;
    case 'branches':
      return <Branches />;
    case 'events':
      return <EventTable />;
  }
}
