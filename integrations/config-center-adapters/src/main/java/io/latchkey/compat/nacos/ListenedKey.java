package io.latchkey.compat.nacos;

/** A key that a client listens to, with the MD5 of its current value, or empty if it has none. */
record ListenedKey(NacosKey key, String md5) {}
