/**
 * Equal for names that differ only in case, accents, punctuation, invisible characters or the order of their words.
 * Students' cases are seeded with it, so a change here makes earlier hand-ins ungradable.
 */
export function normalizeName(name: string): string {
  const text = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036f\p{Default_Ignorable_Code_Point}]/gu, '');
  return (text.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).sort().join(' ');
}
