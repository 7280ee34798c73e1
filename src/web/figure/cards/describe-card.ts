/** Turns the data of a card into text for screen readers. */

import type { ClockView, Grid, Item, ItemStatus, StateView, UnitsView } from '#/engine/contracts';
import { formatTime } from '../format/time';

const toWholeMs = (us: number): number => Math.round(us / 1000) * 1000;

export function formatClockReading({ text, readingUs, uncertaintyUs }: ClockView): string {
  const reading = formatTime(toWholeMs(readingUs));
  if (text !== undefined || !uncertaintyUs) return text ?? reading;
  return `${reading.replace(/ ms$/, '')} ± ${formatTime(toWholeMs(uncertaintyUs))}`;
}

export function formatClockOffset({ offsetUs }: ClockView): string {
  const size = toWholeMs(Math.abs(offsetUs));
  return size === 0 ? 'on time' : `${formatTime(size)} ${offsetUs < 0 ? 'slow' : 'fast'}`;
}

const join = (parts: readonly (string | number | undefined)[], separator = ' '): string =>
  parts.filter((part) => part !== undefined && part !== '').join(separator);

const formatStatus = (status: ItemStatus | undefined) => (status && status !== 'plain' ? `(${status})` : '');

const formatItems = (items: readonly Item[]): string =>
  items.map(({ text, note, status }) => join([text, note, formatStatus(status)])).join(', ');

function formatGrid({ label, value, items }: Grid | UnitsView): string {
  const counts = (['ok', 'waiting', 'wrong', 'gone'] as const).flatMap((status) => {
    const count = items.filter((item) => item === status).length;
    return count > 0 ? `${count} ${status}` : [];
  });
  return join([
    label,
    value === '' ? items.length : value,
    counts.length > 1 ? `(${counts.join(', ')})` : '',
  ]);
}

const MAX_SPOKEN_ITEMS = 10;

function describeView(view: StateView): string {
  switch (view.type) {
    case 'thing':
      return formatItems([view]);
    case 'shelf':
      return formatItems(
        view.items.filter(({ count, note }) => count !== 0 || note).slice(-MAX_SPOKEN_ITEMS),
      );
    case 'fields':
      return view.items
        .map(({ label, value, status }) => join([label, value, formatStatus(status)]))
        .join(', ');
    case 'list':
      return join(
        [
          view.label,
          formatItems(view.items.filter(({ text }) => text !== '').slice(-MAX_SPOKEN_ITEMS)) ||
            view.emptyText,
        ],
        ': ',
      );
    case 'cells':
      return join([view.label, formatItems(view.items.slice(-MAX_SPOKEN_ITEMS))], ': ');
    case 'units':
      return view.legend?.length
        ? join([join([view.label, view.value]), ...view.legend.map(({ text }) => text)], ', ')
        : formatGrid(view);
    case 'queue':
      return join([view.waiting && formatGrid(view.waiting), view.workers && formatGrid(view.workers)], ', ');
    case 'clock':
      return `clock ${formatClockReading(view)}, ${formatClockOffset(view)}`;
    case 'meter':
      return join([view.label, view.text]);
  }
}

export const describeViews = (views: readonly StateView[]): string => join(views.map(describeView), '; ');
