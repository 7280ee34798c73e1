CREATE TABLE accounts (
  id text PRIMARY KEY,
  cents bigint NOT NULL CHECK (cents >= 0)
);
CREATE TABLE charges (
  key text NOT NULL CHECK (key <> ''),
  account text NOT NULL REFERENCES accounts,
  cents bigint NOT NULL CHECK (cents > 0),
  declined boolean NOT NULL DEFAULT false
);
