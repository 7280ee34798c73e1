/** Turns a history's name into a portable file name. */
export const toFileName = (name: string): string => {
  const slug = name.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  return `${slug.replace(/^-+|-+$/g, '').slice(0, 60) || 'history'}.json`;
};
