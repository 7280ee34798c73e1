import type { Tone } from '#/engine/contracts';
import type { Status } from '#/engine/results/result';
import styles from './tones.module.css';

const STATUS_TONES: Readonly<Record<Status, Tone>> = {
  running: 'plain',
  ok: 'ok',
  degraded: 'waiting',
  violated: 'harm',
  untested: 'plain',
};

export const getStatusTone = (status: Status): Tone => STATUS_TONES[status];

/** Returns a class that sets `--tone` for shapes, `--tone-text` for text and `--tone-tint` for backgrounds. */
export const toneClass = (tone: Tone = 'plain'): string | undefined => styles[tone];

const RED = {
  shape: '--vermilion',
  fill: '--vermilion',
  text: '--vermilion-text',
  onShape: '--on-vermilion',
};

/** The design tokens of a tone: for lines, for solid shapes, for text, and for text on a solid shape. */
export const TONE_COLOURS: Readonly<Record<Tone, Record<'shape' | 'fill' | 'text' | 'onShape', string>>> = {
  plain: { shape: '--slate', fill: '--slate', text: '--ink-2', onShape: '--on-slate' },
  stored: { shape: '--blue', fill: '--blue', text: '--blue-text', onShape: '--on-blue' },
  // The darker teal, because dark text on the lighter one looks muddy.
  ok: { shape: '--teal-text', fill: '--teal-text', text: '--teal-text', onShape: '--paper' },
  // Text on the darker amber of lines would look muddy.
  waiting: { shape: '--amber', fill: '--amber-fill', text: '--amber-text', onShape: '--on-amber' },
  fault: { shape: '--plum', fill: '--plum-text', text: '--plum-text', onShape: '--on-plum' },
  failed: RED,
  harm: RED,
};
