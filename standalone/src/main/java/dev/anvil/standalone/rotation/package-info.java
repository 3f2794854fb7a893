/**
 * The command {@code anvil rotate}, and the steps that it takes on each node.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>During a rotation, every node accepts the secret of every other, and has it in a file before any uses it. This
 *       holds after an interruption at any step, and with two commands at once (RotationTest).
 *   <li>After a rotation, the old secret is refused and decrypts nothing in the catalogue or the recovery data, except
 *       for uploads that outlast the rotation. Old backups can still be restored (ServiceCredentialTest,
 *       InterNodeGrpcServerTest, ClusterGossipIT, SessionTokenCodecTest, RotateCommandsIT).
 * </ul>
 */
@NullMarked
package dev.anvil.standalone.rotation;

import org.jspecify.annotations.NullMarked;
