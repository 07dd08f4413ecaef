/** What every operation of the HTTP API needs: requests, replies, problems, who asks and what he may do. */
@NullMarked
package io.latchkey.server.http.support;

import org.jspecify.annotations.NullMarked;
