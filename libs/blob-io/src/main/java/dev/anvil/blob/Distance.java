package dev.anvil.blob;

/** How far a drive is from this process, nearest first. */
public enum Distance {
    OWN_NODE,
    OWN_ZONE,
    /** Also if zones are not used. */
    OTHER_ZONE
}
