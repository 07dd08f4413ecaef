/** Messages that plan and check changes to many keys. */
@NullMarked
package io.latchkey.server.api.plan;

import org.jspecify.annotations.NullMarked;
