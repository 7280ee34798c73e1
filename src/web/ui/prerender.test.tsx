/** Server-rendered components must have no style attribute, because the CSP forbids it. */
import type { ReactNode } from 'react';
import { renderToString } from 'react-dom/server';
import { expect, test } from 'vitest';
import * as ui from './index';

const noop = () => {};
const options = [
  { value: 'a', label: 'A' },
  { value: 'b', label: 'B' },
];

const samples: Record<string, ReactNode> = {
  buttons: (
    <ui.ButtonRow label="Playback">
      <ui.Button variant="primary" icon={<ui.PlayIcon />} pressed>
        Play
      </ui.Button>
      <ui.ButtonLink href="../">Home</ui.ButtonLink>
      <ui.CopyButton text={() => ''} successMessage="Copied.">
        Copy
      </ui.CopyButton>
      <ui.IconButton label="Undo" icon={<ui.UndoIcon />} unavailable />
    </ui.ButtonRow>
  ),
  slider: <ui.Slider label="Loss" value={30} min={0} max={100} unit="%" defaultValue={10} hint="Chance" />,
  status: <ui.Status>Saved.</ui.Status>,
  logo: <ui.Logo />,
  range: <ui.Range min={0} max={9} defaultValue={3} aria-label="Time" />,
  switch: <ui.Switch label="Retry" checked onChange={noop} hint="h" />,
  checkbox: <ui.Checkbox label="Show" checked={false} onChange={noop} />,
  radios: <ui.RadioGroup legend="Which" value="a" options={options} onChange={noop} />,
  theme: <ui.ThemeSwitch value="system" onChange={noop} />,
  select: <ui.Select label="Preset" value="a" options={options} onChange={noop} />,
  number: <ui.NumberField label="Seed" value={1} min={0} max={9} onCommit={noop} />,
  text: <ui.TextField label="Link" value="x" error="Damaged." mono />,
  area: <ui.TextField label="Link" value="x" rows={3} hint="h" readOnly />,
  dialog: (
    <ui.Dialog open={false} onClose={noop} title="T">
      x
    </ui.Dialog>
  ),
  openDialog: (
    <ui.Dialog open onClose={noop} title="T" actions={<ui.Button>OK</ui.Button>}>
      x
    </ui.Dialog>
  ),
  confirm: (
    <ui.ConfirmButton
      label="Restart"
      question="Restart?"
      cancelLabel="No"
      confirmLabel="Yes"
      onConfirm={noop}
    >
      x
    </ui.ConfirmButton>
  ),
  menu: <ui.Menu label="Node" items={[{ heading: 'h' }, { id: 'x', label: 'X', onSelect: noop }]} />,
  popover: <ui.Popover label="More">{(close) => <ui.Button onClick={close}>Close</ui.Button>}</ui.Popover>,
  disclosure: <ui.Disclosure summary="More">x</ui.Disclosure>,
  tabs: <ui.Tabs id="t" label="Views" tabs={options} value="a" onChange={noop} />,
  boundary: <ui.ErrorBoundary fallback={() => 'y'}>x</ui.ErrorBoundary>,
  toasts: <ui.ToastProvider>x</ui.ToastProvider>,
  notices: (['info', 'warning', 'error'] as const).map((tone) => (
    <ui.Notice key={tone} tone={tone} title={tone} isAnnounced actions={<ui.Button>Do</ui.Button>}>
      x
    </ui.Notice>
  )),
  table: (
    <ui.Table
      caption="Events"
      rows={[1, 2]}
      rowKey={(row) => row}
      isCurrent={(row) => row === 2}
      columns={[{ id: 'a', header: 'A', cell: (row) => row, align: 'end', rowHeader: true }]}
    />
  ),
  inline: (
    <p>
      <ui.Term definition="A copy.">replica</ui.Term>
      <ui.Kbd>K</ui.Kbd>
      <ui.VisuallyHidden>x</ui.VisuallyHidden>
    </p>
  ),
  icons: Object.entries(ui)
    .filter(([name]) => name.endsWith('Icon'))
    .map(([name, Icon]) => {
      const Component = Icon as typeof ui.PlayIcon;
      return <Component key={name} />;
    }),
};

const hasStyleAttribute = (node: ReactNode): boolean => / style=/.test(renderToString(node));

test.each(Object.keys(samples))('%s renders no style attribute', (name) => {
  expect(hasStyleAttribute(samples[name])).toBe(false);
});

test('detects a style attribute', () => {
  expect(hasStyleAttribute(<p style={{ top: 1 }}>x</p>)).toBe(true);
});

test('covers every exported component', () => {
  const rendered = JSON.stringify(Object.values(samples), (_, value) =>
    typeof value === 'function' ? value.name : value,
  );
  const components = Object.entries(ui)
    .filter(([name, value]) => /^[A-Z]/.test(name) && typeof value === 'function' && !name.endsWith('Icon'))
    .map(([name]) => name);
  expect(components.filter((name) => !rendered.includes(`"${name}"`))).toEqual([]);
});

test('icons are hidden from assistive technology', () => {
  const html = renderToString(samples.icons);
  expect(html.match(/<svg/g)?.length).toBe(html.match(/aria-hidden="true"/g)?.length);
});
