/**
 * Changes to users, roles, tokens and login sessions. Each change is planned against the current tree and submitted as
 * one transaction.
 */
@NullMarked
package io.latchkey.server.security.account;

import org.jspecify.annotations.NullMarked;
