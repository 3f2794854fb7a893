package dev.anvil.model;

import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes an exception in one line for people, without the names of Java classes. The log has the stack trace. */
public final class FailureMessage {
    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 16;

    private static final int MAX_CHARACTERS = 200;

    /** An exception that only wraps another one has that one's class name in its message. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("\\b(?:[a-z]\\w*+\\.){2,12}[A-Z][\\w$]*(?:Exception|Error|Failure)[\\w$]*(?:: |$)");

    private static final Pattern WORD_START = Pattern.compile("(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    private FailureMessage() {}

    /** Returns the outermost message, followed by that of the root cause if it adds something. */
    public static String of(Throwable failure) {
        List<String> messages = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(FailureMessage::ownMessage)
                .filter(message -> !message.isEmpty())
                .toList();
        if (messages.isEmpty()) {
            return typeInWords(failure);
        }
        String outer = messages.getFirst();
        String root = messages.getLast();
        return outer.contains(root) ? shortened(outer) : shortened(outer) + " (" + shortened(root) + ")";
    }

    /** Describes the failure that ends a command. Unlike {@link #of}, it does not shorten a message. */
    public static String inFull(Throwable failure) {
        return switch (failure) {
            case InterruptedException _ -> "interrupted";
            case FileSystemException file
            when "Input/output error".equals(file.getReason()) ->
                of(file) + ". Its disk may have failed: see docs/operations/drives.md";
            case FileSystemException _, UnknownHostException _ -> of(failure);
            // The messages of commands are complete, and may have several lines.
            default -> hasOwnMessage(failure) ? String.valueOf(failure.getMessage()) : of(failure);
        };
    }

    private static boolean hasOwnMessage(Throwable failure) {
        return failure.getMessage() != null && !failure.getMessage().equals(String.valueOf(failure.getCause()));
    }

    private static String ownMessage(Throwable failure) {
        String message = Objects.toString(failure.getMessage(), "");
        Throwable cause = failure.getCause();
        if (cause != null && message.equals(cause.toString())) {
            return "";
        }
        String line = CLASS_NAME.matcher(message.lines().findFirst().orElse("")).replaceAll("");
        return switch (failure) {
            case NoSuchFileException _ -> "file not found: " + line;
            case AccessDeniedException _ -> "permission denied: " + line;
            case FileAlreadyExistsException e
            when Files.isSymbolicLink(Path.of(String.valueOf(e.getFile()))) ->
                "a symbolic link is in the way, or its target is missing: " + line;
            case FileAlreadyExistsException _ -> "a file is in the way: " + line;
            case NotDirectoryException _ -> "not a folder: " + line;
            case UnknownHostException _ -> "unknown host: " + line;
            case ConnectException _ when line.isEmpty() -> "no connection";
            case OutOfMemoryError _ -> "out of memory: " + line;
            default -> line;
        };
    }

    /** Turns {@code ClosedChannelException} into "closed channel". */
    private static String typeInWords(Throwable failure) {
        String type = failure.getClass().getSimpleName().replace("Exception", "");
        return type.isEmpty()
                ? "unknown failure"
                : WORD_START.matcher(type).replaceAll(" ").toLowerCase(Locale.ROOT);
    }

    private static String shortened(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "...";
    }
}
