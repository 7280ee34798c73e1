import { defineTimeline, ms } from '#/course/author';
import { wasHeldBack } from './conditions';

/** Shows which buzz each city gets first, and from when its screen names which winner. */
export default defineTimeline({
  lanes: { Oslo: 'Oslo', Lisbon: 'Lisbon' },
  untilUs: 150 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'post' }, isDeciding: true },
    { on: { type: 'sent', kind: 'request' }, label: '{text}' },
  ],
  bars: [
    {
      from: { type: 'persisted', key: 'screen', contains: 'Ben' },
      until: [],
      label: '{text} wins',
      tone: 'ok',
    },
    { from: { type: 'persisted', key: 'screen' }, until: [], label: '{text} wins', tone: 'stored' },
  ],
  marks: [
    { on: { type: 'invoked' }, label: '{value}’s buzz' },
    {
      on: { type: 'delivered', kind: 'post', to: 'Oslo', nth: 1 },
      label: 'held',
      tone: 'waiting',
      when: [wasHeldBack],
    },
  ],
});
