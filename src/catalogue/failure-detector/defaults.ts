/**
 * Fields that this folder's scenarios share: the protocol, how each kind of message is drawn
 * (`kinds`), and the function that labels a run's outcome (`observe`).
 */

export const failureDetector = {
  protocol: 'failure-detector',
  kinds: {
    question: { short: '?', shape: 'square', label: 'question' },
    answer: { short: 'YES', shape: 'circle', label: 'answer' },
  },
  observe: 'verdicts',
} as const;
