-- A user's widgets and thresholds of the live view.
CREATE TABLE live_layout (
  staff TEXT NOT NULL,
  domain TEXT NOT NULL,
  content TEXT NOT NULL,
  PRIMARY KEY (staff, domain)
);
