package dev.anvil.s3.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class HttpDatesTest {
    @Test
    void datesHaveTheFormatOfHttp() {
        assertThat(HttpDates.format(Instant.parse("2006-03-01T02:04:09.999Z")))
                .isEqualTo("Wed, 01 Mar 2006 02:04:09 GMT");
    }

    @Test
    void datesAreThoseOfTheJdkInAllYearsWithFourDigits() {
        DateTimeFormatter jdk = DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
                .withZone(ZoneOffset.UTC);
        Instant end = Instant.parse("9999-12-31T23:59:59Z");
        for (Instant time = Instant.parse("0001-01-01T00:00:00Z");
                time.isBefore(end);
                time = time.plusSeconds(31_415_927)) {
            assertThat(HttpDates.format(time)).isEqualTo(jdk.format(time));
        }
    }
}
