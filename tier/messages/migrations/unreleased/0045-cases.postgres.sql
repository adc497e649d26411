UPDATE resource SET offline_since = 1000 * EXTRACT(EPOCH FROM now())::BIGINT WHERE online = 0;
