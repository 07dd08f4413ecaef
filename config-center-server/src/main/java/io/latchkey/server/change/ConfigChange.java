package io.latchkey.server.change;

import io.latchkey.server.config.write.Authority;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.zab.tree.Caller;

/**
 * A request to change configuration.
 *
 * @param by has an approval only if the request bypasses review
 * @param authority the permissions of the actor
 * @param caller identifies the actor to the leader; must be trusted
 */
public record ConfigChange(ConfigWrite write, Provenance by, Authority authority, Caller caller) {}
