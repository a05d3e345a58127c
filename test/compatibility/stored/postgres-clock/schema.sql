CREATE TABLE claims (guest text, expires_at timestamptz DEFAULT now() + interval '10 minutes');
CREATE TABLE leases (holder text, expires_at timestamptz);
CREATE TABLE reports (author text, has_lease boolean);
