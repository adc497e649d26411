UPDATE resource SET offline_since = 1000 * unixepoch() WHERE online = 0;
