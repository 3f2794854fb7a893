package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class XmlResponseElementTest {
    @Test
    void readsListsBeyondTheLimitsOfRequests() throws IOException {
        String member = "<member><Name>" + "n".repeat(100) + "</Name></member>";

        XmlResponseElement response = XmlResponseElement.parse("<R><Users>" + member.repeat(5_000) + "</Users></R>");

        assertThat(response.members("Users")).hasSize(5_000);
        assertThat(response.find("Name").text()).hasSize(100);
        assertThat(response.child("Groups").text("Name")).isEmpty();
    }

    @Test
    void refusesDocumentTypesAndOtherText() {
        for (String text : List.of("", "Bad Gateway", "<!DOCTYPE a [<!ENTITY e 'x'>]><a>&e;</a>")) {
            assertThatThrownBy(() -> XmlResponseElement.parse(text)).isInstanceOf(IOException.class);
        }
    }
}
