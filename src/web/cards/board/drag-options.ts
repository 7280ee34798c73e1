import type { Announcements } from '@dnd-kit/core';

export const DRAG_OPTIONS = { activationConstraint: { distance: 6 } };

/** A board announces each edit itself, however it was made. */
export const SILENT: Announcements = {
  onDragStart: () => undefined,
  onDragOver: () => undefined,
  onDragEnd: () => undefined,
  onDragCancel: () => undefined,
};
