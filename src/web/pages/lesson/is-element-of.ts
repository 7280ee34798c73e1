import {
  type ComponentProps,
  type ElementType,
  isValidElement,
  type ReactElement,
  type ReactNode,
} from 'react';

export const isElementOf = <Type extends ElementType>(
  node: ReactNode,
  type: Type,
): node is ReactElement<ComponentProps<Type>, Type> => isValidElement(node) && node.type === type;
