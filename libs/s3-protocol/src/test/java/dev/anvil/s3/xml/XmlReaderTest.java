package dev.anvil.s3.xml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class XmlReaderTest {
    @Test
    void readsElementsWithOrWithoutNamespace() {
        List<String> keys = XmlReader.parse(
                bytes("<x:Delete xmlns:x='urn:y'><x:Object><x:Key> a&amp;b\n</x:Key></x:Object><Object/></x:Delete>"),
                "Delete",
                delete -> delete.children("Object").stream()
                        .map(object -> object.text("Key").orElse("none"))
                        .toList());
        assertThat(keys).containsExactly(" a&b\n", "none");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "no xml",
                "<a>",
                "<a></b>",
                "<a/><b/>",
                "<!DOCTYPE a [<!ENTITY e 'x'>]><a>&e;</a>",
                "<!DOCTYPE a SYSTEM 'file:///etc/passwd'><a/>",
                "<?xml version='1.1'?><a>&#1;</a>",
                "<other/>"
            })
    void refusesMalformedAndUnexpectedDocuments(String document) {
        assertMalformed(document);
    }

    @Test
    void refusesInvalidUtf8WithoutPrintingIt() {
        PrintStream terminal = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            for (String invalid :
                    List.of("\u00ff<a/>", "<a>\u00ff</a>", "<a>\u00c3", "<a b='\u00c3('/>", "<a/>\u00ff")) {
                assertMalformed(invalid.getBytes(StandardCharsets.ISO_8859_1));
            }
        } finally {
            System.setErr(terminal);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void ignoresAByteOrderMark() {
        String document = "\ufeff<?xml version='1.0' encoding='UTF-8'?><a>\u00e4\ud83d\ude00</a>";
        String text = XmlReader.parse(bytes(document), "a", XmlElement::text);
        assertThat(text).isEqualTo("\u00e4\ud83d\ude00");
    }

    @Test
    void refusesDeepNesting() {
        assertMalformed("<a>".repeat(1000) + "</a>".repeat(1000));
    }

    @ParameterizedTest
    @CsvSource({
        "<a><b/></a>, ''",
        "<a><b/><b/></a>, b",
        "<a><b/><c/></a>, c",
        "<a><b><d/></b></a>, d",
        "<a> <b>  </b> </a>, ''",
        "<a>text</a>, a",
        "<a><b/>text</a>, a",
        "<a><b>text</b></a>, b",
        "<a><b prefix=\"logs/\"/></a>, prefix",
        "<a xmlns=\"s3\" xmlns:xsi=\"xsi\" xsi:schemaLocation=\"s3\"><b/></a>, ''",
    })
    void refusesElementsAndTextThatTheParserDoesNotRead(String document, String refused) {
        ThrowingCallable parse = () -> XmlReader.parse(bytes(document), "a", root -> root.child("b"));
        if (refused.isEmpty()) {
            assertThatCode(parse).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(parse).isInstanceOf(S3ErrorException.class).hasMessageContaining("'" + refused + "'");
        }
    }

    private static void assertMalformed(String document) {
        assertMalformed(bytes(document));
    }

    private static void assertMalformed(byte[] document) {
        assertThatThrownBy(() -> XmlReader.parse(document, "a", XmlElement::children))
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        failure -> assertThat(failure.code()).isEqualTo(S3ErrorCode.MALFORMED_XML));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
