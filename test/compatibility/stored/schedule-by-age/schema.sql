CREATE TABLE events (id serial, name text);
