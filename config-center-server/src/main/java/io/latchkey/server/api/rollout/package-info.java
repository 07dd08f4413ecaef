/** Messages about rollouts and scheduled releases. */
@NullMarked
package io.latchkey.server.api.rollout;

import org.jspecify.annotations.NullMarked;
