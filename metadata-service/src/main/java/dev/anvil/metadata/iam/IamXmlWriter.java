package dev.anvil.metadata.iam;

import dev.anvil.metadata.Page;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Writes XML elements and escapes their text. */
final class IamXmlWriter {
    private final StringBuilder xml = new StringBuilder();

    IamXmlWriter text(String element, Object value) {
        xml.append('<').append(element).append('>');
        escape(value.toString());
        xml.append("</").append(element).append('>');
        return this;
    }

    IamXmlWriter time(String element, Instant time) {
        return text(element, time.truncatedTo(ChronoUnit.SECONDS));
    }

    /** Policy documents are percent-encoded in responses. */
    IamXmlWriter document(String element, String json) {
        return text(element, URLEncoder.encode(json, StandardCharsets.UTF_8).replace("+", "%20"));
    }

    IamXmlWriter element(String element, Consumer<IamXmlWriter> content) {
        xml.append('<').append(element).append('>');
        content.accept(this);
        xml.append("</").append(element).append('>');
        return this;
    }

    <T> IamXmlWriter list(String element, List<T> items, BiConsumer<IamXmlWriter, T> content) {
        return element(
                element, list -> items.forEach(item -> list.element("member", member -> content.accept(member, item))));
    }

    /** Writes items of a list until the response has {@link Page#MAX_BYTES} characters, and returns them. */
    <T> List<T> membersUntilFull(List<T> items, BiConsumer<IamXmlWriter, T> content) {
        int written = 0;
        while (written < items.size() && xml.length() < Page.MAX_BYTES) {
            T item = items.get(written++);
            element("member", member -> content.accept(member, item));
        }
        return items.subList(0, written);
    }

    IamXmlWriter texts(String element, List<String> items) {
        return element(element, list -> items.forEach(item -> list.text("member", item)));
    }

    private void escape(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '&' -> xml.append("&amp;");
                case '<' -> xml.append("&lt;");
                case '>' -> xml.append("&gt;");
                case '\r' -> xml.append("&#xD;");
                default -> xml.append(c);
            }
        }
    }

    @Override
    public String toString() {
        return xml.toString();
    }
}
