package dev.anvil.gateway.protocol.http;

import java.net.InetAddress;

/** The listen addresses: Tomcat's for S3, and {@code host:port} of the port that S3 and gRPC share. */
public record ListenAddresses(InetAddress s3, String api) {}
