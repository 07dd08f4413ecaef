/** Tests of the admin UI in a real browser against real servers. */
package io.latchkey.testing.e2e.browser;
