/** Tests that the delivery status matches the values that instances actually use. */
@org.jspecify.annotations.NullMarked
package io.latchkey.testing.delivery;
