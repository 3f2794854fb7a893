/**
 * The structure of S3: a fixed set of operations, parsed requests, and responses that do not depend on the server.
 * A class serves each family of operations, such as ObjectTagging in {@code s3.object}. An operation without a handler
 * results in 501 NotImplemented.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Every S3 operation declares the permission that it needs (CrossTenantAccessTest, OperationRouterTest).
 *   <li>The history of a bucket is never public, and no permission for objects alone destroys it
 *       (PointInTimeBucketTest, HistoryApiTest).
 *   <li>A request that changes a bucket or object is refused if it names a sub-resource that would be ignored
 *       (OperationRouterTest).
 *   <li>A request is refused if ignoring one of its headers would change the stored bytes, skip a condition or weaken a
 *       protection. Other headers never cause a refusal, and an ignored header satisfies no policy that concerns its
 *       effect (IgnoredPartsTest, S3ModelTest, MultipartIT).
 *   <li>A changing request is refused if an element, attribute or text of its document would be ignored. Documents that
 *       Anvil returns are accepted (IgnoredPartsTest, S3ModelTest, XmlReaderTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.s3;

import org.jspecify.annotations.NullMarked;
