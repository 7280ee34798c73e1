/**
 * Texts kept in this browser, each under a name. Nothing here throws: where storage is missing, forbidden or full, the
 * answer says so. A text that could not be read is moved out of the way, and stays until somebody removes it.
 */

export type Trouble = 'forbidden' | 'full';

export interface Cupboard {
  /** Whether what is kept here outlasts the page. */
  lasts(): boolean;
  read(name: string): string | null;
  /** What went wrong, or null. */
  write(name: string, text: string): Trouble | null;
  remove(name: string): void;
  /** The names that begin like this, in order. */
  names(beginning: string): readonly string[];
  /**
   * Gives a text another name: `aside`, or where that is taken `aside.2`, `aside.3` and so on. False where there is no
   * room even for that; then the text is where it was.
   */
  setAside(name: string, aside: string): boolean;
}

const isFull = (error: unknown): boolean =>
  error instanceof Error && /quota/i.test(`${error.name} ${error.message}`);

/** `open` may throw, as reading `window.localStorage` does where it is forbidden. */
export function cupboardOn(open: () => Storage | null | undefined): Cupboard {
  function attempt<T>(go: (storage: Storage) => T, otherwise: T): T {
    try {
      const storage = open();
      return storage ? go(storage) : otherwise;
    } catch {
      return otherwise;
    }
  }

  const read = (name: string) => attempt((storage) => storage.getItem(name), null);
  const remove = (name: string) => attempt((storage) => storage.removeItem(name), undefined);

  function write(name: string, text: string): Trouble | null {
    try {
      const storage = open();
      if (!storage) return 'forbidden';
      storage.setItem(name, text);
      return null;
    } catch (error) {
      return isFull(error) ? 'full' : 'forbidden';
    }
  }

  const names = (beginning: string): string[] =>
    attempt((storage) => {
      const all = Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? '');
      return all.filter((name) => name.startsWith(beginning)).sort();
    }, []);

  return {
    lasts: () => attempt((storage) => storage.getItem('') === null || true, false),
    read,
    write,
    remove,
    names,
    setAside(name, aside) {
      const text = read(name);
      if (text === null) return true;
      const taken = names(aside);
      if (taken.some((other) => other !== name && read(other) === text)) {
        remove(name);
        return true;
      }
      let free = aside;
      for (let n = 2; taken.includes(free); n++) free = `${aside}.${n}`;
      if (write(free, text) === null) {
        remove(name);
        return true;
      }
      // There is no room for it twice, but there may be once.
      remove(name);
      if (write(free, text) === null) return true;
      write(name, text);
      return false;
    },
  };
}
