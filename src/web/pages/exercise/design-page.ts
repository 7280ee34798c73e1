/** The heading of the blank exercise, which has no `Exercise` until its code declares one. */
export const DESIGN_PAGE = {
  title: 'Test your own design',
  summary: 'Write a protocol, say what must hold, and let the lab attack it.',
};
