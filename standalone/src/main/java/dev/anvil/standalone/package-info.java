/**
 * The server that most people run: {@code anvil up}. It has all services in one process, on a laptop, on one machine
 * with many disks, or as a node of a cluster.
 *
 * <p>Each service has a Spring context of its own, is configured by the same variables as in a process of its own, and
 * calls the others by gRPC. They share nothing but the JVM.
 */
@NullMarked
package dev.anvil.standalone;

import org.jspecify.annotations.NullMarked;
