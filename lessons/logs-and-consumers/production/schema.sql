CREATE TABLE offsets (
  id text PRIMARY KEY,
  next bigint NOT NULL
);
CREATE TABLE payments (
  customer text NOT NULL CHECK (customer <> '')
);
