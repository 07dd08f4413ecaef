/** Messages about users, roles, access tokens and the audit log. */
@NullMarked
package io.latchkey.server.api.access;

import org.jspecify.annotations.NullMarked;
