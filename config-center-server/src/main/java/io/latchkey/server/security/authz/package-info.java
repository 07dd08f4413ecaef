/**
 * Identities and authorization. {@link AccessPolicy} decides whether an identity may perform an action on a resource,
 * for both HTTP and the client port. It is built from the users, roles and tokens that are replicated under {@code
 * /latchkey/access}, so every server rejects a revoked token as soon as it has applied the change.
 */
@NullMarked
package io.latchkey.server.security.authz;

import org.jspecify.annotations.NullMarked;
