type Post = { id: string; text: string };
declare const db: {
  put(key: string, post: Post): Promise<void>;
  list(key: string): Promise<Post[]>;
};
declare const hash: (key: string) => number;
// ---cut---
// Raise it for readers first. Never lower it.
const PARTS = 20;

export function add(video: string, post: Post) {
  // Not random: a retry must reach the same
  // part, which keeps one row per ID.
  const part = Math.abs(hash(post.id)) % PARTS;
  return db.put(`${video}#${part}`, post);
}

export async function readAll(video: string) {
  // For the rows from before the split.
  const keys = [video];
  for (let part = 0; part < PARTS; part++)
    keys.push(`${video}#${part}`);
  const lists = keys.map((key) => db.list(key));
  return (await Promise.all(lists)).flat();
}
