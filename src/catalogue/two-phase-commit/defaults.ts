/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const twoPhaseCommit = {
  protocol: 'two-phase-commit',
  kinds: {
    prepared: { short: 'PREP', shape: 'square', label: 'Prepared message' },
    commit: { short: 'COMM', shape: 'circle', label: 'commit order' },
    abort: { short: 'ABRT', shape: 'diamond', label: 'abort order' },
  },
  observe: 'decision',
  checks: ['consistent'],
} as const;
