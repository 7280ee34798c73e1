import { createContext, useContext } from 'react';
import type { Design } from '#/engine/designs/schema';
import type { Draft } from '../../model/card-tree';

export interface Editor {
  readonly design: Design;
  /** Applies an edit, or else tells the user why it can't be made and returns false. */
  readonly edit: (change: (draft: Draft<Design>) => void) => boolean;
}

export const EditorContext = createContext<Editor | null>(null);

export const useEditor = () => useContext(EditorContext) as Editor;
