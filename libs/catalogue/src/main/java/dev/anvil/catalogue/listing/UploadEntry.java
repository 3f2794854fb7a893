package dev.anvil.catalogue.listing;

/** An entry of a listing of uploads. */
public sealed interface UploadEntry permits Upload, CommonPrefix {}
