/** Display names and definitions of the consistency models, and labels for verdicts. */

import type { CheckVerdict, ModelName } from '#/engine/checkers';

export const MODEL_LABELS: Readonly<
  Record<ModelName, { readonly name: string; readonly definition: string }>
> = {
  linearizable: {
    name: 'linearizable',
    definition: 'Every operation takes effect at one instant between its call and its return.',
  },
  sequential: {
    name: 'sequential',
    definition:
      'You can put all calls into one order that explains every answer. Each client’s own calls stay in order, but a client may see old data.',
  },
  causal: {
    name: 'causal',
    definition: 'What may have influenced an operation comes before it in the eyes of every client.',
  },
  'causal-convergence': {
    name: 'causal convergence',
    definition: 'Causal, and all clients settle concurrent writes in the same order.',
  },
  'weak-causal': {
    name: 'weak causal',
    definition: 'Each read can be explained by what led to it, whatever the reads before it saw.',
  },
  pram: {
    name: 'PRAM',
    definition: 'Each client sees the writes of any other client in the order in which they were made.',
  },
  'read-your-writes': {
    name: 'read your writes',
    definition: 'A client that has written does not read something older afterwards.',
  },
  'monotonic-reads': {
    name: 'monotonic reads',
    definition: 'A client that has seen a value does not see an older one afterwards.',
  },
  'monotonic-writes': {
    name: 'monotonic writes',
    definition: 'The writes of a client take effect everywhere in the order in which it made them.',
  },
  'writes-follow-reads': {
    name: 'writes follow reads',
    definition: 'A write takes effect everywhere after the writes its client had read before.',
  },
  convergent: { name: 'convergent', definition: 'Replicas at rest hold the same.' },
};

export const VERDICT_LABELS: Readonly<Record<CheckVerdict | 'none', string>> = {
  ok: 'ok',
  violated: 'violated',
  unknown: 'unknown',
  'not-applicable': 'not applicable',
  none: 'not checked yet',
};
