/** What the clients of other S3 stores share. Its users bring the AWS SDK. */
@NullMarked
package dev.anvil.runtime.s3;

import org.jspecify.annotations.NullMarked;
