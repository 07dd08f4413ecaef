/** Operator endpoints: members, health, metrics, backups, users, roles, tokens and sign-in. */
@NullMarked
package io.latchkey.server.http.admin;

import org.jspecify.annotations.NullMarked;
