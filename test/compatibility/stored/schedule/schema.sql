CREATE TABLE orders (key text UNIQUE);
