declare const db: {
  append(key: string, text: string): Promise<void>;
  list(key: string): Promise<string[]>;
};
// ---cut---
export function add(video: string, text: string) {
  return db.append(video, text);
}

export async function readAll(video: string) {
  return db.list(video);
}
