type Post = { id: string; text: string };
declare const db: {
  put(key: string, post: Post): Promise<void>;
  list(key: string): Promise<Post[]>;
};
// ---cut---
export function add(video: string, post: Post) {
  return db.put(video, post);
}

export async function readAll(video: string) {
  return db.list(video);
}
