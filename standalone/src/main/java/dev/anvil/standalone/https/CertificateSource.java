package dev.anvil.standalone.https;

/** Where a node gets its certificate. */
public sealed interface CertificateSource permits CertificateFiles, AcmeSettings {
    /** Names the source in one line. A stored certificate is reused only for the same description. */
    String description();
}
