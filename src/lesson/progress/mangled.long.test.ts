import { it } from 'vitest';
import { mangledProgressIsKept } from './mangled.fixture';

it(
  'damaged progress loses nothing but what is damaged, 12,000 times',
  () => mangledProgressIsKept(12_000),
  300_000,
);
