/**
 * The access log for S3 and gRPC: one line per request in the logger with the name of this package, and the number of
 * transferred bytes.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The recent requests of a tenant reveal nothing about the policies and objects of another one, also for the
 *       source of an anonymous copy (RecentRequestReporterTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.security.accesslog;

import org.jspecify.annotations.NullMarked;
