/**
 * Browser-based uploads: {@code POST} to a bucket with a signed policy document. The fields precede the file, so they
 * are checked before the file is read; then the form is processed like a PutObject request.
 */
@NullMarked
package dev.anvil.gateway.protocol.s3.form;

import org.jspecify.annotations.NullMarked;
