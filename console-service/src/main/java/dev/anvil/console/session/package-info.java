/**
 * Sign-in, sessions in encrypted cookies, and the protection against requests of other sites.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A page on another port of the console's host cannot bring a person into a foreign account, although it can
 *       replace the session cookie (ConsoleCookieTest, SessionCookiesTest, ConsoleIT).
 *   <li>Failed sign-ins to the console never prevent an address without failures from signing in
 *       (FailedSignInLimiterTest, HostileBrowsersIT).
 * </ul>
 */
@NullMarked
package dev.anvil.console.session;

import org.jspecify.annotations.NullMarked;
