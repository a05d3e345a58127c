CREATE TABLE deliveries (item text, created_at timestamptz DEFAULT now());
