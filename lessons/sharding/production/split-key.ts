declare const db: {
  append(key: string, text: string): Promise<void>;
  list(key: string): Promise<string[]>;
};
// ---cut---
const PARTS = 20;

export function add(video: string, text: string) {
  const part = Math.floor(Math.random() * PARTS);
  return db.append(`${video}#${part}`, text);
}

export async function readAll(video: string) {
  // For the rows from before the split.
  const keys = [video];
  for (let part = 0; part < PARTS; part++)
    keys.push(`${video}#${part}`);
  const lists = keys.map((key) => db.list(key));
  return (await Promise.all(lists)).flat();
}
