/** Endpoints for rollouts and scheduled releases. */
@NullMarked
package io.latchkey.server.http.rollout;

import org.jspecify.annotations.NullMarked;
