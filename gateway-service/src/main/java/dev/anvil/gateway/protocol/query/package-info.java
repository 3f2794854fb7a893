/**
 * AWS APIs with the query protocol, such as IAM and STS: the request is a form with an action and its parameters, the
 * response is XML. They share the port of S3.
 */
@NullMarked
package dev.anvil.gateway.protocol.query;

import org.jspecify.annotations.NullMarked;
