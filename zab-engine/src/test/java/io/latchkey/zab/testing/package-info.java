/** Test support that other modules share. */
package io.latchkey.zab.testing;
