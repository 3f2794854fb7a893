/**
 * Admission of requests: the rate of each user, the number and speed of concurrent transfers, and quotas. Each gateway
 * counts separately.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Running, abandoned and deleted uploads take a bounded multiple of a quota on the drives (QuotaGuardTest,
 *       GatesTest).
 *   <li>A slow S3 transfer has no permit while there is spare capacity to park it, and a transfer above the minimum
 *       rates is ended only for another address of the same client, and only if its own address holds most
 *       (SlowTransfersIT, AdmissionTest, AdmissionSimulationTest, CrowdsIT).
 *   <li>Presigned URLs and signed forms use neither the permits nor the spare capacity of their signer (AdmissionIT,
 *       AdmissionTest, AdmissionSimulationTest).
 *   <li>The account {@code requests} covers the heap of idle connections, parked transfers and watchers (CrowdsIT).
 *   <li>The memory of a transfer does not depend on the size of the object, and the memory of all transfers together is
 *       limited (LargeObjectIT, ConcurrentUploadsIT).
 *   <li>Requests that have not shown a right take no permits of visitors of public buckets, and their queue does not
 *       delay S3 Select (AdmissionIT, AdmissionTest, HostileClientsIT).
 *   <li>Calls without a token have little memory, and cannot use that of other callers (GrpcCallMemoryLimiterTest).
 *   <li>Clients cannot block others by being slow, and the size of their gRPC requests is checked before parsing
 *       (SlowClientsIT, SilentClientsIT, UnreadResponsesIT, LargeCallsIT, AdmissionTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.security.admission;

import org.jspecify.annotations.NullMarked;
