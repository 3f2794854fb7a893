package dev.anvil.console.preview;

/**
 * Content of a user as a document of its own. The page shows it in a frame whose sandbox permits neither scripts nor
 * access to the console, and htmx never processes it.
 *
 * @param html the document
 * @param height the height in pixels that it needs approximately, because the page cannot measure it
 * @param phoneHeight the same on a phone
 */
public record PreviewFrame(String html, int height, int phoneHeight) {}
