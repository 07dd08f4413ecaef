/** Whether servers tell the truth about which values applications use. */
@org.jspecify.annotations.NullMarked
package io.latchkey.testing.delivery;
