/**
 * The adapters' shared view of the configuration: the properties that a namespace's keys define, following the rules of
 * the Spring Boot starter, and change notifications for long polling.
 */
@NullMarked
package io.latchkey.compat.common;

import org.jspecify.annotations.NullMarked;
