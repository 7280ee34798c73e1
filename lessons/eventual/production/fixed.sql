-- Each added item gets a new random ID.
-- All four columns are NOT NULL.
INSERT INTO items (id, list, name, removed)
VALUES ($1, $2, $3, $4)
ON CONFLICT (id) DO UPDATE
SET removed = items.removed OR excluded.removed;
