/**
 * Single sign-on with OpenID Connect, using the authorization code flow with PKCE. Any server can handle the callback,
 * because the state of the flow is stored in a sealed cookie.
 */
@NullMarked
package io.latchkey.server.security.oidc;

import org.jspecify.annotations.NullMarked;
