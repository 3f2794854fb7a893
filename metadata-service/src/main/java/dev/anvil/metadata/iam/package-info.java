/**
 * The actions of AWS's IAM API. One class per family contains a table of its actions; {@link
 * dev.anvil.metadata.iam.IamActionExecutor} executes them. Parameters, results and errors are those of the query API.
 * The gateway has authorized the caller and validated the policy documents.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Only an administrator of the installation can change the access keys of another one (IamIT).
 *   <li>A request to IAM, STS or MinIO's administration API that changes something or returns credentials is refused if
 *       one of its parameters would be ignored (IamIT, QueryIT, MinioAdminOperationsTest).
 *   <li>A page of items with documents of clients ends at a size, not only at a number of items (IamIT, MultipartIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.iam;

import org.jspecify.annotations.NullMarked;
