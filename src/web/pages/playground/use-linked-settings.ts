import { useRef } from 'react';
import { SETTINGS_PARAMETER } from '#/course/playground/settings-link';
import { replaceSearch, useSearch } from '#/web/router';

const readText = (search: string) => new URLSearchParams(search).get(SETTINGS_PARAMETER);

/**
 * Keeps a playground's settings or step in the address, so that Back and a reload keep them.
 * @returns The panel's props, and a key that changes only when something else has changed the address.
 */
export function useLinkedSettings() {
  const linkText = readText(useSearch());
  const known = useRef({ linkText, key: 0 });
  if (linkText !== known.current.linkText) known.current = { linkText, key: known.current.key + 1 };
  function onQueryChange(query: string): void {
    const others = location.search
      .slice(1)
      .split('&')
      .filter((item) => item !== '' && !item.startsWith(`${SETTINGS_PARAMETER}=`));
    known.current.linkText = readText(query);
    replaceSearch([query, ...others].join('&'));
  }
  return { key: known.current.key, linkText, onQueryChange };
}
