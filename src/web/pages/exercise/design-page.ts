/** The heading of the blank exercise, which has no `Exercise` until its code declares one. */
export const DESIGN_PAGE = {
  title: 'Test your own design',
  summary: 'Write a protocol and say what must hold. The lab looks for a small run that breaks it.',
};
