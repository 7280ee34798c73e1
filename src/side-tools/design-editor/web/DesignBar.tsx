/** The open design's name, and the ways to open, undo and share one. */

import { useEffect, useRef, useState } from 'react';
import { encodeDesign, MAX_DESIGN_NAME_LENGTH } from '#/course/designs/design-link';
import { hrefTo, useRouteContext } from '#/web/router';
import {
  Button,
  CopyButton,
  DownloadIcon,
  describeDownload,
  downloadText,
  getShortcutKey,
  IconButton,
  LinkIcon,
  Menu,
  type MenuEntry,
  PlusIcon,
  Popover,
  RedoIcon,
  UndoIcon,
  useToast,
} from '#/web/ui';
import { BLANK_DESIGN, TEMPLATES } from '../model/templates';
import styles from './DesignPage.module.css';
import type { DesignState, OpenDesign, SavedDesign } from './design-store';
import { BRIEFS, loadBriefDesign, readDesignFile } from './open-design';

interface DesignBarProps {
  state: DesignState;
  /** Runs an action, and shows its `DesignError`. */
  attempt: (action: () => unknown) => void;
}

function useUndoKeys({ undo, redo }: DesignState): void {
  useEffect(() => {
    function handleKeyDown(event: KeyboardEvent): void {
      if (!(event.ctrlKey || event.metaKey) || (event.target as Element).matches('input, textarea')) return;
      const key = getShortcutKey(event);
      if (key !== 'z' && !(key === 'y' && event.ctrlKey)) return;
      event.preventDefault();
      if (key === 'y' || event.shiftKey) redo();
      else undo();
    }
    addEventListener('keydown', handleKeyDown);
    return () => removeEventListener('keydown', handleKeyDown);
  }, [undo, redo]);
}

function SharePanel({ open }: { open: OpenDesign }) {
  const { path } = useRouteContext();
  const showToast = useToast();
  const fileName = `${
    open.name
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu)
      ?.join('-') ?? 'design'
  }.json`;
  function download(): void {
    downloadText(fileName, `${JSON.stringify(open.design, null, 2)}\n`);
    showToast({ text: describeDownload(fileName) });
  }
  return (
    <div className={styles.share}>
      <CopyButton
        icon={<LinkIcon size={16} />}
        text={() => new URL(hrefTo(path, `/design/#cards=${encodeDesign(open)}`), location.href).href}
        successMessage="Copied. The link holds the design as it is now."
      >
        Copy a link
      </CopyButton>
      <Button icon={<DownloadIcon size={16} />} onClick={download}>
        Download this design
      </Button>
      <p>
        In Faultline’s repository, this checks the file’s promises:{' '}
        <code>{`npm run lab -- design ${fileName}`}</code>
      </p>
    </div>
  );
}

function NameField({ name, onRename }: { name: string; onRename: (name: string) => void }) {
  const [draft, setDraft] = useState<string | null>(null);
  function commit(): void {
    if (draft !== null) onRename(draft);
    setDraft(null);
  }
  return (
    <input
      className={styles.name}
      aria-label="Name of the design"
      value={draft ?? name}
      maxLength={MAX_DESIGN_NAME_LENGTH}
      onChange={({ target }) => setDraft(target.value)}
      onKeyDown={({ key, currentTarget }) => {
        if (key === 'Enter') currentTarget.blur();
        if (key === 'Escape') setDraft(null);
      }}
      onBlur={commit}
    />
  );
}

/** Among versions with one name, the plain name goes to the open one, or else to the newest. */
function formatSavedName(entry: SavedDesign, { open, saved }: DesignState): string {
  const versions = saved.filter(({ name }) => name === entry.name);
  const main = versions.find(({ source }) => source === open.source) ?? versions[0];
  if (entry === main) return entry.name;
  const others = versions.filter((version) => version !== main);
  return `${entry.name} (other version${others.length > 1 ? ` ${others.indexOf(entry) + 1}` : ''})`;
}

export function DesignBar({ state, attempt }: DesignBarProps) {
  const { open, saved } = state;
  const showToast = useToast();
  const fileInput = useRef<HTMLInputElement>(null);
  useUndoKeys(state);
  const createEntry = (label: string, action: () => unknown) => ({
    id: label,
    label,
    onSelect: () => attempt(action),
  });
  const starts: MenuEntry[] = [
    { heading: 'Start from' },
    createEntry('A blank page', () => state.start({ name: 'Untitled', design: BLANK_DESIGN })),
    ...TEMPLATES.map((template) => createEntry(template.name, () => state.start(template))),
    createEntry('A file…', () => fileInput.current?.click()),
    { heading: 'Or from a puzzle' },
    ...BRIEFS.map(({ id, title }) => createEntry(title, async () => state.start(await loadBriefDesign(id)))),
  ];
  const designs: MenuEntry[] = [
    { heading: 'Saved in this browser' },
    ...saved.map((entry) => ({
      ...createEntry(formatSavedName(entry, state), () => state.openSaved(entry)),
      id: entry.source,
      checked: entry.source === open.source,
      aside: new Date(entry.updatedAtMs).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' }),
    })),
    { heading: 'This design' },
    createEntry('Make a copy', () => state.addCopy(open)),
    createEntry('Delete', () => {
      state.deleteOpen();
      showToast({
        text: `“${open.name}” was deleted.`,
        action: { label: 'Undo', onSelect: () => state.addCopy(open) },
      });
    }),
  ];
  return (
    <>
      <NameField key={open.id} name={open.name} onRename={(name) => attempt(() => state.rename(name))} />
      <div className={styles.tools}>
        <IconButton
          label="Undo"
          icon={<UndoIcon />}
          unavailable={open.past.length === 0}
          onClick={state.undo}
        />
        <IconButton
          label="Redo"
          icon={<RedoIcon />}
          unavailable={open.future.length === 0}
          onClick={state.redo}
        />
        <Menu label="New" icon={<PlusIcon size={16} />} align="end" hasColumns items={starts} />
        <Menu label="Saved" align="end" items={designs} />
        <Popover label="Share" align="end">
          {(_, isOpen) => isOpen && <SharePanel open={open} />}
        </Popover>
      </div>
      <input
        ref={fileInput}
        type="file"
        accept=".json,application/json"
        aria-label="A design file"
        hidden
        onChange={({ target }) => {
          const [file] = target.files ?? [];
          if (file) attempt(async () => state.add(await readDesignFile(file)));
          target.value = '';
        }}
      />
    </>
  );
}
