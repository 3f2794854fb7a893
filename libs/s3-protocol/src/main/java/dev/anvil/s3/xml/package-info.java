/**
 * S3's XML documents. Responses are streamed and always escaped; requests are limited in size and depth and cannot
 * contain external references.
 */
@NullMarked
package dev.anvil.s3.xml;

import org.jspecify.annotations.NullMarked;
