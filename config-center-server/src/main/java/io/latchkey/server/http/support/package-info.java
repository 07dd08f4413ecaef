/** Infrastructure shared by all HTTP operations: requests, responses, problems, authentication and authorization. */
@NullMarked
package io.latchkey.server.http.support;

import org.jspecify.annotations.NullMarked;
